import { expect } from 'vitest';
import type { BreakResult } from '../../../cluster-node/system/replay/break/break-result.ts';
import { isShort } from './acceptance-test.ts';
import { ballotproof, expectJson } from './ballotproof.ts';
import type { Shell } from './shell.ts';

/** Unsafe settings. `stopPrevents`: two values are not chosen if a coordinator stops when it finds two possible values. */
const settings = [
  { sizes: '4/2/2/4', stopPrevents: false },
  { sizes: '5/2/4/3', stopPrevents: false },
  { sizes: '5/4/4/3', stopPrevents: true },
  { sizes: '10/8/3/6', stopPrevents: true },
  { sizes: '6/4/3/4', stopPrevents: true },
];
const tries = 5;
const withinMs = 60_000;

/** Breaks unsafe settings on real nodes, several times each, and checks that every run detects the violation. */
export async function expectCounterexamples(shell: Shell, environment: string): Promise<void> {
  for (const { sizes, stopPrevents } of isShort ? settings.slice(0, 1) : settings) {
    for (const onBrokenPick of ['choose', 'stop'] as const) {
      for (let seed = 1; seed <= (isShort ? 1 : tries); seed += 1) {
        const judges = onBrokenPick === 'stop' && stopPrevents ? ['alarm'] : ['linearizability', 'agreement'];
        const options = `--on-broken-pick ${onBrokenPick} --run --environment ${environment} --seed ${seed} --json`;
        await expectConviction(shell, ['quorum', 'break', sizes, ...options.split(' ')], judges);
      }
    }
  }
}

/** Checks that `judges` report a violation for the unsafe quorums, and that the nearest safe ones are valid. */
async function expectConviction(shell: Shell, command: readonly string[], judges: readonly string[]): Promise<void> {
  const broken = await ballotproof(shell, [...command, '--store', shell.storeDirectory]);
  const [result] = expectJson<{ results: readonly BreakResult[] }>(broken).results;
  const [unsafe, control] = result?.runs ?? [];
  expect.soft([unsafe?.verdict, broken.status], result?.why).toEqual(['invalid', 1]);
  expect.soft(unsafe?.convictedBy).toEqual(expect.arrayContaining([...judges]));
  expect.soft(unsafe?.fingerprint.matches, result?.why).toBe(true);
  expect.soft(control?.verdict, 'the safe setting').toBe('valid');
  expect.soft(broken.durationMs).toBeLessThanOrEqual(withinMs);
}
