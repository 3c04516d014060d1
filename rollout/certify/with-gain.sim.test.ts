import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { delayTable, usualCircumstances } from '#quorums/report';
import { namedSystem } from '../../cli/named-system.ts';
import type { Trial } from './certificate.ts';
import { certifiedText } from './certified-text.ts';
import { type Certified, certify } from './certify.ts';
import { sizes } from './testing/sizes.ts';

const store = suiteFolder('with-gain-');

const passed: Trial = { what: 'kills', command: 'run', verdict: 'valid', sentence: 'all held' };
const ms = [
  [0, 5, 20],
  [5, 0, 20],
  [20, 20, 0],
];

/** Certifies the built-in node with delays, after tests that have only this trial. Also returns the time limit of those tests. */
async function certified(trial: Trial): Promise<Certified & Readonly<{ limitsMs: readonly number[] }>> {
  const delays = delayTable({ nodes: ['n1', 'n2', 'n3'], ms, clients: ['n1'] });
  const limitsMs: number[] = [];
  const result = await certify(
    {
      candidate: sizes('3/2/2'),
      file: '3/2/2',
      circumstances: { ...usualCircumstances, today: sizes('3/2/3'), delays },
      options: { store, environment: 'sim', seed: '1', latency: 'delays.json' },
      subject: await namedSystem().subject({}),
      signal: new AbortController().signal,
      say: () => {},
      print: () => {},
    },
    async (_target, { timeLimitMs }) => {
      limitsMs.push(timeLimitMs);
      return { trials: [trial], controls: [], paths: [], nodes: '', proofs: { wanted: [], shown: [] } };
    },
  );
  return { ...result, limitsMs };
}

test('the tests leave time for the measurement, whose result is on the screen and in the JSON', async () => {
  const result = await certified(passed);
  expect(result.limitsMs).toEqual([16 * 60_000]);
  expect(certifiedText(result)).toMatch(/^Gain: +With your delays, a write takes 1\d ms in place of 4\d\.$/m);
  expect(result.certificate.measured.map(({ setting }) => setting)).toEqual(['N=3 L=2 R=3', 'N=3 L=2 R=2']);
});

test('nothing is measured after a failed test', async () => {
  const result = await certified({ ...passed, verdict: 'invalid' });
  expect([result.certificate.gain, certifiedText(result)]).toEqual([null, expect.not.stringContaining('Gain')]);
});
