import { expect, test } from 'vitest';
import { playOn } from './testing/play-on.ts';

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
