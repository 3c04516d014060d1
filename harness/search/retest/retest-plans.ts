import { existsSync } from 'node:fs';
import { type RunPlan, withPortableHolds } from '#harness/plan';
import { readShrunk } from '#harness/report';
import { type RunFiles, readPlan, runFiles } from '#harness/stored';
import { withHarshestFaults } from '../lab/edit-plan.ts';
import { laterSeed } from '../lab/later-seed.ts';
import { isRepeatable, repeatedWindows } from '../lab/repeated-steps.ts';
import { readShortPlan } from '../lab/short-plan.ts';
import { atOtherAnswers } from './other-answers.ts';

export type NamedPlan = Readonly<{ name: string; plan: RunPlan }>;

/** A longer schedule has enough variety of its own. */
const repeatedStepsMax = 12;
const roundsMax = 5;
/** The run that was found is long, so it gets only a few other seeds. A race in any function is rare, and gets more. */
const otherSeeds = { found: 3, races: 10 } as const;

/**
 * The plans that may bring the failure of a stored plan back under other seeds. A shrunk plan names nodes, times and operations that suit
 * only its own seed. So the second plan repeats its faults, on other nodes in each round, while the clients draw their operations.
 * `original`: the plan before shrinking; null: there is none.
 */
export function retestPlans(stored: RunPlan, original: RunPlan | null): readonly NamedPlan[] {
  const { operations, ...drawn } = stored;
  const { ratePerSecond } = original ?? stored;
  const { schedule, nodes } = stored;
  const canRepeat =
    schedule.steps.length > 0 && schedule.steps.length <= repeatedStepsMax && schedule.steps.every(isRepeatable);
  const rounds = Math.min(roundsMax, Math.max(3, nodes.length));
  const wider = canRepeat
    ? [
        {
          name: `the stored faults, ${rounds} times in a row`,
          plan: repeatedWindows({ ...drawn, ratePerSecond }, rounds),
        },
      ]
    : operations === undefined
      ? []
      : [{ name: 'the stored faults, with new operations', plan: { ...drawn, ratePerSecond } }];
  return [
    { name: 'the stored plan', plan: stored },
    ...wider,
    ...(original === null ? [] : [{ name: 'the plan before shrinking', plan: original }]),
  ].map(({ name, plan }) => ({ name, plan: { ...withPortableHolds(plan), isEdited: true } }));
}

/**
 * The steps that are enough for the failure of an explained run, with the faults that were found, although milder ones fail too. Half a fix
 * may survive a kill, and not a power failure. `stored`: the run's own plan. Null: no steps are known to be enough. @throws OperatingError
 */
export function harshestShortPlan(files: RunFiles, stored: RunPlan): RunPlan | null {
  const short = readShortPlan(files, stored);
  return short && withHarshestFaults(short);
}

/**
 * The runs that a fix has to survive, beside the `stored` one. Half a fix may survive mild faults, or move the bug to another request or
 * function. `found`: the plan from which the stored one was made; null: there is none.
 */
export function harsherRuns(stored: RunPlan, found: RunPlan | null): readonly NamedPlan[] {
  const harshest = withHarshestFaults(stored);
  const wider = atOtherAnswers(withPortableHolds(harshest));
  const reseeded = (name: string, plan: RunPlan, length: number): readonly NamedPlan[] =>
    Array.from({ length }, (_, count) => laterSeed(plan, count)).map((seed) => ({
      name: `${name}, under seed ${seed}`,
      plan: { ...withPortableHolds(plan), seed, isEdited: true },
    }));
  const name = 'the run that was found';
  return [
    ...(harshest === stored ? [] : [{ name: 'the stored steps, as harsh as they were found', plan: harshest }]),
    ...(wider === null ? [] : [{ name: 'the stored faults at the responses to other requests', plan: wider }]),
    ...(found === null ? [] : [{ name, plan: found }, ...reseeded(name, found, otherSeeds.found)]),
    ...(stored.races === undefined
      ? []
      : reseeded('the stored plan with thread delays in all functions', { ...stored, races: 'all' }, otherSeeds.races)),
  ];
}

/** Null: the run is no result of `shrink`, or the run that was shrunk is gone. */
export function planBeforeShrinking(files: RunFiles): RunPlan | null {
  const { from } = readShrunk(files) ?? {};
  return from !== undefined && existsSync(runFiles(from).plan) ? readPlan(runFiles(from)) : null;
}
