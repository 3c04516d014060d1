/** Real nodes do not repeat, so the trigger and the rate of a violation that may be a known one come from the simulator. */
import { counted, errorLine, shownPath } from '#foundation';
import { simulatorName } from '#harness/plan';
import { hasLocalNodes } from '#harness/report';
import { tellingSorts } from '#nemesis';
import { discardOthers, explainFailure } from '../explain/explain-failure.ts';
import { isWorker } from '../lab/ask-owner.ts';
import { Laboratory } from '../lab/laboratory.ts';
import { isSameViolation } from '../lab/related-violations.ts';
import { type RepeatableRun, storedViolations } from '../lab/repeatable-run.ts';
import { SideFailures } from '../lab/side-failures.ts';
import { exactNeeds } from '../triage/known-findings.ts';
import type { Carried, CarriedTrigger, Carry, Sighting } from '../triage/suspect.ts';
import { counterpart } from './counterpart.ts';
import { courseOf } from './course.ts';
import { findAgain, type Searched } from './find-again.ts';
import { planOfRivals } from './likely-plans.ts';
import { linkFound, standFor } from './make-exact.ts';
import { type Suspected, suspectedTrigger, withoutSorts } from './suspected-trigger.ts';

/** For one sighting. The search, its explanation and the other faults may each take a minute and a half, and longer on a busy machine. */
const timeLimitMs = 10 * 60_000;

/** `open` reads a stored run with its system. An error of the search only leaves a doubt. */
export function carrySighting(open: (directory: string) => Promise<RepeatableRun | null>): Carry {
  return async (sighting) => {
    const deadline = AbortSignal.any([sighting.deadline, AbortSignal.timeout(timeLimitMs)]);
    try {
      const run = await open(sighting.directory);
      // The owner of a hunt on workers accepts only runs that it can plan itself.
      if (!run?.defined || !hasLocalNodes(run.plan) || isWorker()) return null;
      return await carried(run, run.defined, { ...sighting, deadline });
    } catch (error) {
      return { trigger: { doubt: `the search in the simulator has failed: ${errorLine(error).replace(/\.$/, '')}` } };
    }
  };
}

type Defined = NonNullable<RepeatableRun['defined']>;

async function carried(run: RepeatableRun, defined: Defined, sighting: Sighting): Promise<Carried> {
  const { runner, deadline, violation, triggers, takeOther } = sighting;
  runner.say('it may be a known bug; looking for it in the simulator');
  const searched = await findAgain(run, { ...sighting, kind: violation.kind });
  const { found, others, rival } = searched;
  // In the simulator, a crash may have another kind.
  for (const other of others) if (other.kind !== found?.attempt.kind) takeOther(other);
  const { ease } = found ?? {};
  if (triggers === undefined) return { ease };
  const { listed, isListed } = triggers;
  const suspected = suspectedTrigger(searched, runner.stop.aborted || deadline.aborted);
  let trigger: CarriedTrigger = suspected;
  if ('needs' in suspected && suspected.passes > 0) {
    const sorts = isListed(suspected.needs) ? listed : tellingSorts(suspected.needs);
    trigger = await besideOtherFaults(run, defined, { ...suspected, sorts, rival }, sighting);
  }
  // The link of a run is about its first violation.
  const [first] = await storedViolations(run.files);
  if (found === null || first === undefined || !isSameViolation(violation, first)) return { trigger, ease };
  if ('needs' in trigger && isListed(trigger.needs))
    standFor(run, found.run.files, found.tie.sentence, found.isDoubtful);
  else await linkFound(run, searched, { ...sighting, confirms: false });
  return { trigger, ease };
}

/**
 * Simulates the faults near the violation without those of these `sorts`. A failure counts like a pass if its own trigger has these sorts,
 * as when a kill can take the place of its power failure.
 */
async function besideOtherFaults(
  run: RepeatableRun,
  defined: Defined,
  { needs, passes, since, sorts, rival }: Suspected & Pick<Searched, 'rival'> & Readonly<{ sorts: readonly string[] }>,
  sighting: Sighting,
): Promise<CarriedTrigger> {
  const { runner, violation: wanted, takeOther } = sighting;
  const placed = await run.placed(run.plan, simulatorName);
  const { plan, steps } = withoutSorts({ ...(await courseOf(run, wanted)), plan: placed }, sorts, since);
  const doubt = (end: string): CarriedTrigger => ({
    doubt: `its trigger in the simulator is "${tellingSorts(needs).join('+')}", but the other faults of that time ${end}`,
  });
  using lab = new Laboratory(sighting);
  let passed = 0;
  for (let turn = 0; steps.length > 0 && passed < passes; turn++) {
    runner.show?.({ doing: `simulation ${turn + 1} of the other faults` });
    const next = planOfRivals(plan, steps, turn, turn % 3).plan;
    const attempt = turn === 0 && rival !== undefined ? rival : (await lab.run(next, run.open))?.attempt;
    if (attempt === undefined || turn >= 2 * passes)
      return doubt(`have passed only ${passed} of the ${counted(passes, 'simulation')} needed`);
    const violation = counterpart(run.files, wanted, attempt);
    const others = new SideFailures();
    others.addOthers(attempt, violation === undefined ? [] : [violation], '');
    if (others.all.map(takeOther).includes(true)) lab.settle(attempt.directory, true);
    if (violation !== undefined && attempt.directory !== null) {
      const question = { violation, ignored: [], isOwnPage: false, suspected: sorts, endsAtSuspect: true };
      const failure = await explainFailure(defined.runAt(attempt.directory), {
        ...sighting,
        ...question,
        listedEase: undefined,
      });
      discardOthers(failure, takeOther, runner.say);
      const own = tellingSorts((failure.isSettled && exactNeeds(failure.explained)) || []);
      if (own.length === 0 || !own.every((sort) => sorts.includes(sort))) {
        lab.settle(attempt.directory, true);
        return doubt(`fail so too, in ${shownPath(attempt.directory)}`);
      }
    }
    if (violation !== undefined || attempt.verdict === 'valid') passed++;
  }
  return { needs };
}
