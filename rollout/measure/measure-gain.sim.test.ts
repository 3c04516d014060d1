import { expect, test } from 'vitest';
import { quorumsArgument } from '#definitions';
import { suiteFolder } from '#foundation/testing';
import { planTests } from '#harness/run';
import { type DelayTable, delayTable, priceOf, usualCircumstances } from '#quorums/report';
import { namedSystem } from '../../cli/named-system.ts';
import { sizes } from '../certify/testing/sizes.ts';
import { type Gain, measureGain } from './measure-gain.ts';

const storeDirectory = suiteFolder('gain-');

const zones = [['n1', 'n2'], ['n3', 'n4'], ['n5']].map((nodes, place) => ({ name: `z${place + 1}`, nodes }));
const ms = [
  [2, 10, 15],
  [10, 2, 15],
  [15, 15, 2],
];
const tableWith = (more: object): DelayTable => delayTable({ zones: ['z1', 'z2', 'z3'], ms, ...more }, zones);
/** The simulated network and disks add at most this much to a write. */
const overheadMs = 5;

/** Measures the built-in node. `override`: options that replace those of the measurement. */
async function measured(today: string, candidate: string, delays: DelayTable, override: object = {}): Promise<Gain> {
  const system = await namedSystem().load();
  return measureGain({
    testWith: (quorums, options) => {
      const request = { workload: 'register', environment: 'sim', seed: '1', quorums: quorumsArgument(quorums) };
      const [planned] = planTests(system, { ...request, ...options, ...override });
      return planned ?? expect.fail('no run was planned');
    },
    traits: { hasLeader: true, logsVotes: true },
    today: sizes(today),
    candidate: sizes(candidate),
    delays,
    storeDirectory,
    startedAt: 'now',
    signal: new AbortController().signal,
    say: () => {},
  });
}

test.each([
  ['5/3/3', '5/4/2', { leader: 'n3', clients: ['n3', 'n4', 'n1'] }, 'faster'],
  ['5/3/3/4', '5/3/3/5', { clients: ['n1'] }, 'slower'],
  ['5/3/3', '5/4/3', { leader: 'n5' }, 'same'],
] as const)(
  'from %s to %s with %j, writes take as long as "quorum check" predicts',
  async (old, next, more, outcome) => {
    const delays = tableWith(more);
    const near = (setting: string): object => {
      const { fast, classic } = priceOf(sizes(setting), { ...usualCircumstances, delays }).paths;
      const predictedMs = (fast ?? classic)?.latency?.medianMs ?? Number.NaN;
      const medianMs = expect.toSatisfy((tookMs: number) => tookMs >= predictedMs && tookMs < predictedMs + overheadMs);
      return { medianMs, isLeaderInPlace: true };
    };
    expect(await measured(old, next, delays)).toMatchObject({ outcome, today: near(old), candidate: near(next) });
  },
);

test('writes that bypass the delays give no result', async () => {
  expect(await measured('5/4/3', '5/3/3', tableWith({}), { linkDelay: '0' })).toMatchObject({
    outcome: 'unmeasured',
    why: expect.stringContaining('faster than any quorum can answer'),
    runs: [{ setting: 'candidate' }],
  });
});

test('a table that lacks a node gives no result', async () => {
  expect(await measured('7/4/4', '7/5/3', tableWith({}))).toEqual({
    outcome: 'unmeasured',
    why: expect.stringContaining('--latency has no delays for n6'),
    runs: [],
  });
});
