import { expect } from 'vitest';
import { type FindingReport, isDetection } from '#systems';
import { observe } from './acceptance-test.ts';
import { ballotproof, expectJson } from './ballotproof.ts';
import type { Shell } from './shell.ts';

/** Makes one try of a finding, which has to show the problem, and its comparison run, which has to pass. */
export async function expectFinding(shell: Shell, name: string, ...options: readonly string[]): Promise<void> {
  // Most bugs need luck, and another case runs beside this one. So a try gets twice its usual time.
  const words = ['findings', name, ...options, '--time-limit', '10m', '--json', '--store', shell.storeDirectory];
  const { shown, controls } = expectJson<FindingReport>(await ballotproof(shell, words));
  for (const { verdict, runs, seconds } of [...shown, ...controls])
    observe(`${verdict} after run ${runs}, in ${seconds} s`);
  expect.soft(shown.map(isDetection), JSON.stringify(shown)).toEqual([true]);
  expect(
    controls.map(({ verdict }) => verdict),
    JSON.stringify(controls),
  ).toEqual(['valid']);
}
