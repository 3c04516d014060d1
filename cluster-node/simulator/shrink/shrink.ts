import { simulate } from '../hunt/simulate.ts';
import type { SimOutcome, SimScenario, SimViolation } from '../scenario/index.ts';
import { beforeHealing } from './before-healing.ts';
import { calmNetwork, failSooner } from './calm-network.ts';
import { faultList, leaveOut, lostList, messageList, operationList } from './leave-out.ts';
import { leaveOutNodes } from './leave-out-nodes.ts';
import { withLeadersNamed } from './name-leaders.ts';
import { roundsByRequest } from './rounds-by-request.ts';
import { simplify } from './simplify.ts';
import { ScenarioTrials, type TrialsRequest } from './trials.ts';

/** The result of shrinking. */
export type Shrunk = Readonly<{
  scenario: SimScenario;
  /** The outcome of the reduced scenario, as `replay` repeats it. */
  outcome: SimOutcome;
  /** The preserved violation. The run ends with it, unless a `simulate` function of the request continues the run. */
  violation: SimViolation;
  /** Number of candidates that were run. */
  runs: number;
  /** False if the time limit, the maximum number of runs or an interrupt came before the scenario was minimal. */
  isMinimal: boolean;
}>;

export type ScenarioShrinkRequest = Pick<
  TrialsRequest,
  'scenario' | 'clock' | 'timeLimitMs' | 'runsMax' | 'simulate' | 'keeps' | 'stop' | 'observe'
>;

/**
 * Reduces a failing scenario: faults, operations, message rules, nodes, random network decisions, then values and
 * times. Repeats this until nothing can be removed. A candidate is accepted only with the same fingerprint, so that the
 * result shows the same bug. null: the scenario does not fail.
 */
export async function shrink(request: ScenarioShrinkRequest): Promise<Shrunk | null> {
  const first = (request.simulate ?? simulate)(request.scenario);
  if (first.violation === null) return null;
  const trials = new ScenarioTrials({ ...request, violation: first.violation, events: first.events });
  await removeLaterEvents(trials, first);
  let hasChanged = true;
  for (let pass = 1; hasChanged && pass <= passesMax && !trials.isOver; pass += 1) {
    hasChanged = false;
    for (const [name, step] of request.keeps === undefined ? steps : [...steps, playableStep]) {
      if (trials.isOver) break;
      trials.begin(name);
      if (await step(trials)) hasChanged = true;
    }
  }
  const { violation } = trials;
  const scenario = { ...trials.best, because: descriptionOf(request.scenario, violation.judge) };
  return { scenario, outcome: simulate(scenario), violation, runs: trials.runs, isMinimal: !trials.isOver };
}

/** Three or four passes are usual. A scenario that still changes after this many does not get smaller. */
const passesMax = 20;

const steps: readonly (readonly [name: string, step: (trials: ScenarioTrials) => Promise<boolean>])[] = [
  ['faults', (trials) => leaveOut(trials, faultList)],
  ['operations', (trials) => leaveOut(trials, operationList)],
  ['lost nodes', (trials) => leaveOut(trials, lostList)],
  ['message rules', (trials) => leaveOut(trials, messageList)],
  ['nodes', leaveOutNodes],
  ['network randomness', calmNetwork],
  ['rounds', roundsByRequest],
  ['run length', failSooner],
  ['values and times', simplify],
];

/** Only for requests with `keeps`. Otherwise early healing gives smaller scenarios. */
const playableStep = ['healing', beforeHealing] as const;

/**
 * Events after the violation cannot have caused it. Leaders are replaced by their names first, so that faults hit the
 * same nodes in all candidates.
 */
async function removeLaterEvents(trials: ScenarioTrials, outcome: SimOutcome): Promise<void> {
  trials.begin('events after the violation');
  const { atMs } = trials.violation;
  const { operations, faults } = trials.best;
  const isBefore = (one: Readonly<{ atMs: number }>): boolean => one.atMs <= atMs;
  await trials.accepts(withLeadersNamed(trials.best, outcome));
  await trials.accepts({ ...trials.best, operations: operations.filter(isBefore) });
  await trials.accepts({ ...trials.best, faults: trials.best.faults.slice(0, faults.length).filter(isBefore) });
}

function descriptionOf({ because, seed }: SimScenario, judge: string): string {
  const before = because.replace(/^shrunk, [a-z-]+: /, '').replace(/^drawn from seed .*$/, `drawn from seed ${seed}`);
  return `shrunk, ${judge}: ${before}`;
}
