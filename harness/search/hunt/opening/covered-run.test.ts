import { expect, test, vi } from 'vitest';
import { Change, Coverage } from '#harness/coverage';
import type { SimulationOptions } from '#harness/plan';
import type { Trial } from '../../lab/laboratory.ts';
import { coveredRun } from './covered-run.ts';

const trialOf = (verdict: string): Trial => ({ attempt: { verdict }, judged: { files: { coverage: '' } } }) as Trial;

test("a run on the baseline's data lists no program, and adds its code to the report", async () => {
  using change = new Change();
  const coverage = { change, option: new Coverage().option, addToReport: () => undefined, isInUse: true };
  const added = vi.spyOn(change, 'addToReport');
  const run = vi.fn<(options: SimulationOptions) => Promise<Trial>>(async () => trialOf('valid'));
  await coveredRun({ firstBuild: { source: 'old.yaml', set: {} } }, coverage, run);
  expect(run.mock.calls).toEqual([[{ coverage: change.marksOption }]]);
  expect(added).toHaveBeenCalledOnce();
});

test('a run that fails only with breakpoints has passed', async () => {
  using change = new Change();
  const coverage = { change, option: new Coverage().option, addToReport: () => undefined, isInUse: true };
  const trial = await coveredRun({}, coverage, async (options) => trialOf(options.coverage ? 'invalid' : 'valid'));
  expect(trial?.attempt.verdict).toBe('valid');
});
