import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Exit, UnexpectedExit } from '#interfaces';
import { cancelledExits } from './cancelled-exits.ts';

type Given = Readonly<{ nowS: number; sigtermS?: number; environment?: string }>;

let statuses = 0;

beforeEach(() => void vi.stubEnv('GITLAB_CI', 'true'));
afterEach(() => void vi.unstubAllEnvs());

/** Each has a status text of its own, because one that was proved is not waited for again. */
function exitAt(seconds: number, exit: Exit = { code: 0 }, logTail = ''): UnexpectedExit {
  return { node: `n${seconds}`, atNs: seconds * 1e9, exit, status: `status ${statuses++}`, logTail };
}

/** The excused nodes, and the second at which the run goes on. */
async function outcome(
  exits: readonly UnexpectedExit[],
  { nowS, sigtermS = Number.POSITIVE_INFINITY, environment = 'process' }: Given,
): Promise<readonly [readonly string[], number]> {
  let timeS = nowS;
  const clock = {
    nowNs: () => timeS * 1e9,
    sleep: async (delayMs: number) => void (timeS = Math.max(timeS, Math.min(timeS + delayMs / 1000, sigtermS))),
  };
  const { signal } = new AbortController();
  const sinceSigtermMs = (): number | null => (timeS < sigtermS ? null : (timeS - sigtermS) * 1000);
  const execution = { plan: { environment }, stop: signal, abandon: signal, sinceSigtermMs };
  const { unexpectedExits = [], isInterrupted = false } = await cancelledExits(exits, execution, clock);
  expect(isInterrupted).toBe(unexpectedExits.length > 0);
  return [
    unexpectedExits
      .map((one, at) => ('isOfCancelledJob' in one ? exits[at]?.node : null))
      .filter((node) => typeof node === 'string'),
    timeS,
  ];
}

test.each([0, 1, 143])('a run waits for the SIGTERM that explains status %i', async (code) => {
  expect(await outcome([exitAt(10, { code })], { nowS: 11, sigtermS: 18 })).toEqual([['n10'], 18]);
});

test('each exit may be a step of the cancellation, but one long before them is not', async () => {
  const exits = [1, 20, 26, 32, 40].map((seconds) => exitAt(seconds));
  expect(await outcome(exits, { nowS: 45, sigtermS: 38 })).toEqual([['n20', 'n26', 'n32', 'n40'], 45]);
});

test('without a cancellation an exit counts, and only the first of its kind is waited for', async () => {
  const exit = exitAt(10);
  expect(await outcome([exit], { nowS: 11 })).toEqual([[], 22]);
  expect(await outcome([exit], { nowS: 11 })).toEqual([[], 11]);
});

test.each<Exit>([{ code: 1 }, { code: 0, lacksSigtermHandler: true }])(
  'outside of GitLab, %j waits only for a signal that all processes get at once',
  async (exit) => {
    vi.stubEnv('GITLAB_CI', undefined);
    expect(await outcome([exitAt(10, exit)], { nowS: 10 })).toEqual([[], 10.25]);
    expect(await outcome([exitAt(10, exit)], { nowS: 10, sigtermS: 10.125 })).toEqual([['n10'], 10.125]);
    expect(await outcome([exitAt(10, exit)], { nowS: 20, sigtermS: 18 })).toEqual([['n10'], 20]);
  },
);

test.each([0, 143])('outside of GitLab, a shutdown with status %i is waited for too', async (code) => {
  vi.stubEnv('GITLAB_CI', undefined);
  expect(await outcome([exitAt(10, { code })], { nowS: 10, sigtermS: 18 })).toEqual([['n10'], 18]);
});

test.for<readonly [string, UnexpectedExit, string?]>([
  ['SIGSEGV', exitAt(10, { signal: 'SIGSEGV' })],
  ['SIGABRT under a shell', exitAt(10, { code: 134 })],
  ['a panic', exitAt(10, { code: 2 }, 'panic: index out of range')],
  ['an exit in a container', exitAt(10), 'docker'],
  ['an exit in the simulator', exitAt(10), 'sim'],
])('%s is neither excused nor waited for', async ([, exit, environment = 'process']) => {
  expect(await outcome([exit], { nowS: 11, sigtermS: 11, environment })).toEqual([[], 11]);
  expect(await outcome([exit], { nowS: 11, environment })).toEqual([[], 11]);
});
