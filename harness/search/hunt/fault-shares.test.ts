import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import { densePlan, on } from '../explain/testing/model-laboratory.ts';
import { withMuted } from '../lab/edit-plan.ts';
import { FaultShares } from './fault-shares.ts';

/** Each run is its faults. Those with a `-` are avoided. */
function allowed(...runs: readonly string[]): readonly boolean[] {
  const shares = new FaultShares();
  return runs.map((run) => {
    const words = run.split(' ');
    const drawn = densePlan(words.map((word) => on(word.endsWith('kill') ? 'kill' : 'pause', 'n1')));
    return shares.allows(
      drawn,
      withMuted(drawn, (index) => words[index]?.startsWith('-') === true),
    );
  });
}

test('a kind that is the trigger gets each second run that has drawn it', () => {
  expect(allowed('-kill pause', '-kill pause', '-kill', 'pause', '-kill')).toEqual([true, false, true, true, false]);
});

test('two such kinds both get their runs, also if they are drawn in turn', () => {
  expect(allowed('-kill', '-pause', '-kill', '-pause')).toEqual([true, true, false, false]);
});

test('a run that keeps another fault of the kind may always avoid the trigger', () => {
  expect(allowed('-kill', '-kill kill', '-kill kill', '-kill')).toEqual([true, true, true, true]);
});

test('thread delays get their share too', () => {
  const [shares, plain] = [new FaultShares(), densePlan([on('pause', 'n1')])];
  const drawn: RunPlan = { ...plain, races: ['put'] };
  expect([shares.allows(drawn, plain), shares.allows(drawn, plain)]).toEqual([true, false]);
});
