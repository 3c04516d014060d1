import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { testFolder } from '#foundation/testing';
import { hasCheckPassed } from '#harness/judge';
import type { Clock } from '#interfaces';
import { loadText, register } from '../yaml/testing/load-text.ts';
import { repeatCheck } from './repeat-check.ts';

const ops: readonly Op[] = [
  { index: 4, process: 0, type: 'invoke', f: 'pay', value: 7, timeNs: 1e9 },
  { index: 6, process: 0, type: 'ok', f: 'pay', value: 'paid', timeNs: 2e9 },
];
const at = { name: 'n1', index: 0, address: '127.0.0.1', port: 7000, all: ['n1'] };

/** Pauses take no time. The time limit of an attempt never ends, unless `isLate`. */
async function repeated(command: string, { isLate = false, stopsAtPause = false, asked = {} } = {}) {
  const directory = testFolder("ballotproof check's-");
  const { finalCheck } = loadText([
    'process: run',
    register,
    'secrets: [TOKEN]',
    `eventually: ${JSON.stringify({ command, within: 10 })}`,
  ]);
  const stop = new AbortController();
  const pausesMs: number[] = [];
  const clock: Clock = {
    wallMs: () => 0,
    nowNs: () => pausesMs.reduce((sum, ms) => sum + ms * 1e6, 0),
    sleep: async (ms, signal = stop.signal) => {
      if (ms >= 30_000 && !isLate) return void (await once(signal, 'abort'));
      pausesMs.push(ms);
      if (stopsAtPause && pausesMs.length > 1) stop.abort();
    },
  };
  const secrets = { TOKEN: 'a secret of the test' };
  const seen = await repeatCheck(
    {
      scriptOf: (history) => finalCheck?.script(at, secrets, history) ?? '',
      withinMs: finalCheck?.withinMs ?? 0,
      secrets,
    },
    { ops, directory, clock, signal: stop.signal, hasPassed: hasCheckPassed, ...asked },
  );
  return { seen, pausesMs, output: seen === null ? '' : readFileSync(join(directory, seen.output), 'utf8') };
}

test('the check gets the history as a file and as its input', async () => {
  const { output } = await repeated('cmp - {history} && cat "{history}"');
  expect(JSON.parse(output)).toMatchObject([
    { index: 4, type: 'ok', f: 'pay', value: 7, answer: 'paid', start: 1, end: 2 },
  ]);
});

test('it is repeated until it passes', async () => {
  const { seen } = await repeated('echo >>tries; test $(wc -l <tries) = 3');
  expect(seen).toMatchObject({ attempts: 3, last: { exit: { code: 0 } } });
});

test('it is repeated after a crash that a pipeline hides', async () => {
  expect((await repeated('./missing | cat')).seen).toMatchObject({ attempts: 5 });
});

test('the pauses grow, the last attempt begins at the deadline, and its file hides secrets', async () => {
  const { seen, pausesMs, output } = await repeated('echo {port} {TOKEN}; exit 1');
  expect(pausesMs).toEqual([2500, 1000, 2000, 4000, 500]);
  expect(seen).toMatchObject({ attempts: 5, last: { exit: { code: 1 }, stdout: '7000 a secret of the test\n' } });
  expect(output).toMatch(/^7000 (?!a secret)\S/);
});

test('a check that hangs is killed', async () => {
  expect((await repeated('sleep 600; exit 1', { isLate: true })).seen).toMatchObject({ attempts: 1, last: null });
});

test('a failure before the deadline is no result', async () => {
  expect((await repeated('echo lost; exit 1', { stopsAtPause: true })).seen).toBeNull();
});

test('a trial begins at once, and only a patient one is repeated until the deadline', async () => {
  expect((await repeated('false', { asked: { trial: 'first' } })).pausesMs).toEqual([]);
  expect((await repeated('false', { asked: { trial: 'first', isPatient: true } })).pausesMs).toEqual([
    1000, 2000, 4000, 3000,
  ]);
});
