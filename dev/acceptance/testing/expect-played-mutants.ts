import { expect } from 'vitest';
import type { PlayedReport } from '../../../cluster-node/system/replay/play/played-report.ts';
import { isShort, observe } from './acceptance-test.ts';
import { ballotproof, expectJson } from './ballotproof.ts';
import type { Shell } from './shell.ts';

const convictedMin = 15;

/** Plays the schedule of each mutant on real nodes, and checks that the mutant is caught and the correct node passes. */
export async function expectPlayedMutants(shell: Shell, environment: string): Promise<void> {
  const some = isShort ? ['--only', 'no-k2a,recovery-too-small'] : [];
  const options = ['--environment', environment, ...some, '--tries', '5', '--store', shell.storeDirectory, '--json'];
  const played = await ballotproof(shell, ['mutants', ...options]);
  const { mutants, survived, accused } = expectJson<PlayedReport>(played);
  const convicted = mutants.filter(({ objection, isConvicted }) => objection === null && isConvicted).length;
  observe(`${convicted} mutants were convicted`);
  expect.soft(survived, 'mutants that survived').toEqual([]);
  expect.soft(accused, 'convictions of the correct node').toEqual([]);
  expect.soft(played.status).toBe(0);
  if (!isShort) expect.soft(convicted).toBeGreaterThanOrEqual(convictedMin);
}
