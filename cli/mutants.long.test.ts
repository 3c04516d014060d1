import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { PlayedReport } from '../cluster-node/system/replay/play/played-report.ts';
import { startBallotproof } from './testing/start-ballotproof.ts';

let store: string;
beforeEach(() => {
  store = testFolder('ballotproof-mutants-');
});

async function playOn(
  environment: string,
  only: string,
): Promise<Readonly<{ status: number | null; report: PlayedReport }>> {
  const options = ['--environment', environment, '--only', only, '--tries', '5', '--store', store, '--json'];
  const { status, stdout } = await startBallotproof('mutants', ...options).ended;
  return { status, report: JSON.parse(stdout) as PlayedReport };
}

test('the schedule of a mutant, played on processes, exposes it in the history and the journals, and the correct node is not flagged', async () => {
  const { status, report } = await playOn('process', 'no-k2a');
  expect(report).toMatchObject({ verdict: 'valid', survived: [], accused: [] });
  const [mutant] = report.mutants;
  expect(mutant?.tries.at(-1)?.convictedBy).toEqual(expect.arrayContaining(['linearizability', 'agreement']));
  expect(mutant?.control?.verdict).not.toBe('invalid');
  expect(status).toBe(0);
});

test('mutant schedules in virtual time catch duplicate-message, crash and clock bugs on the first try', async () => {
  const { status, report } = await playOn(
    'sim',
    'duplicate-vote,recovery-too-small,apply-reads-clock,lease-on-wall-clock',
  );
  expect(report.survived).toEqual([]);
  for (const { tries, control } of report.mutants) {
    expect(tries).toHaveLength(1);
    expect(control?.verdict).toBe('valid');
  }
  expect(status).toBe(0);
});
