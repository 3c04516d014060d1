import { quorumsArgument } from '#definitions';
import { contradictionsIn, type MeasuredStep, probeText, type QuorumProbe } from '#nemesis';
import type { QuorumSystem } from '#quorums';
import { changeTest, type FaultTest, freshClusterTest } from './fault-tests.ts';
import { shortText } from './runbook/runbook.ts';
import type { TrialOutcome } from './trial-outcome.ts';

export type ChangeTesting = Readonly<{
  /** Today's quorums, and those after each step. */
  settings: readonly [QuorumSystem, ...QuorumSystem[]];
  /** Where the nodes run, such as `in the simulator`. */
  where: string;
  /** Whether the steps are made without faults (default: false). */
  isCalm?: boolean;
  /** Null: there is no time for it. */
  run(test: FaultTest): Promise<TrialOutcome | null>;
  /** Gets each run of the change before its result is announced. */
  take(test: FaultTest, outcome: TrialOutcome): void;
  /** Whether today's quorums have the failure of this run too. */
  isOld(test: FaultTest, outcome: TrialOutcome): Promise<boolean>;
}>;

/** `steps`: those of the run that came furthest, without the probes that say nothing about these nodes. */
export type TestedChange = Readonly<{
  test: FaultTest;
  runs: readonly TrialOutcome[];
  steps: readonly MeasuredStep[];
  hasPassed: boolean;
}>;

/** What a step has shown against the change. Doubts with the same `key` are the same. `probe` absent: the cluster stopped. */
type Doubt = Readonly<{ key: string; step: MeasuredStep; sentence: string; probe?: QuorumProbe }>;

const runsMax = 4;
/** A run that proves too little without any doubt or failure gets one more try. */
const idleRunsMax = 2;

/**
 * Takes one cluster through the whole change and back. What it shows against the change counts if a fresh cluster with the same quorums does
 * not show it, and a second run of the change does. Otherwise it may be a habit of the protocol, or an accident.
 */
export async function testChange(testing: ChangeTesting): Promise<TestedChange> {
  const { settings, where, run, take, isOld } = testing;
  const test = changeTest(settings, where, testing.isCalm);
  const fresh = new FreshClusters(run);
  const runs: TrialOutcome[] = [];
  const earlier: Doubt[] = [];
  let steps: readonly MeasuredStep[] = [];
  const ended = (hasPassed: boolean): TestedChange => ({ test, runs, steps, hasPassed });
  const keep = (outcome: TrialOutcome): void => {
    take(test, outcome);
    runs.push(outcome);
  };
  for (let idleRuns = 0; runs.length < runsMax && idleRuns < idleRunsMax; ) {
    const outcome = await run(test);
    if (outcome === null) break;
    const own = outcome.steps ?? [];
    if (outcome.verdict === 'invalid' && own.every(({ failure }) => failure?.isOutage !== true)) {
      keep(outcome);
      if (own.length > steps.length) steps = own;
      if (await isOld(test, outcome)) continue;
      break;
    }
    const { doubts, habits, unexplained } = await fresh.sort(doubtsIn(own, settings.length - 1));
    const hidesEarlier = doubts.length === 0 && earlier.some(({ probe }) => probe?.hasWorked === true);
    if (own.length >= steps.length && !hidesEarlier) steps = own.map((step) => withoutHabits(step, habits));
    const repeated = doubts.find(({ key }) => earlier.some((one) => one.key === key));
    if (repeated !== undefined) {
      keep(objection(outcome, repeated));
      break;
    }
    earlier.push(...doubts);
    // Nodes that were enough have been seen, so no luckier run makes up for that.
    const open = unexplained[0] ?? doubts[0] ?? earlier.find(({ probe }) => probe?.hasWorked === true);
    keep(open === undefined || outcome.verdict === 'invalid' ? outcome : inDoubt(outcome, open));
    if (open === undefined && outcome.verdict === 'valid') return ended(true);
    if (open === undefined) idleRuns += outcome.complaint === undefined ? 1 : idleRunsMax;
  }
  return ended(false);
}

/** The first doubt of each kind. `forward`: the number of steps before the way back. Pure. */
function doubtsIn(steps: readonly MeasuredStep[], forward: number): readonly Doubt[] {
  const doubts = steps.flatMap((step, place): readonly Doubt[] => {
    const { quorums, isBack, failure } = step;
    const setting = quorumsArgument(quorums);
    const name = forward === 1 ? 'the change' : `step ${place + 1}`;
    const after = `after ${isBack ? 'the way back' : name} to ${shortText(quorums)}`;
    const ofProbes = contradictionsIn(step).map((probe) => ({
      key: kindOf(step, probe),
      step,
      probe,
      sentence: `${isBack ? 'the way back' : 'the change'} does not take effect: ${after}, ${probeText(probe)}`,
    }));
    if (failure?.isOutage !== true) return ofProbes;
    const sentence = `${isBack ? 'the nodes cannot go back' : 'the change stops the cluster'}: ${after}, ${failure.sentence}`;
    return [...ofProbes, { key: `${setting} outage`, step, sentence }];
  });
  return doubts.filter((doubt) => doubt === doubts.find(({ key }) => key === doubt.key));
}

function kindOf({ quorums }: MeasuredStep, { phase, hasWorked }: QuorumProbe): string {
  return `${quorumsArgument(quorums)} ${phase} ${hasWorked}`;
}

function withoutHabits(step: MeasuredStep, habits: readonly Doubt[]): MeasuredStep {
  const phases = habits.flatMap(({ step: { quorums }, probe }) =>
    probe !== undefined && quorumsArgument(quorums) === quorumsArgument(step.quorums) ? probe.phase : [],
  );
  return { ...step, probes: step.probes.filter(({ phase }) => !phases.includes(phase)) };
}

function objection(outcome: TrialOutcome, { sentence, step }: Doubt): TrialOutcome {
  const { complaint: _complaint, violations: _violations, hasOnlyCrashes: _crashes, ...rest } = outcome;
  const why = `it happened in two runs of the change, and not on a fresh cluster with ${shortText(step.quorums)}`;
  const blame = { on: 'change', sentence: `The change is to blame: ${why}.` } as const;
  return { ...rest, verdict: 'invalid', sentence, isMeasured: true, blame };
}

function inDoubt(outcome: TrialOutcome, { sentence }: Doubt): TrialOutcome {
  return { ...outcome, verdict: 'unknown', sentence: `it was seen once that ${sentence}` };
}

/** Measures each setting at most once on a cluster that has never had another. */
class FreshClusters {
  readonly #run: ChangeTesting['run'];
  readonly #measured = new Map<string, readonly Doubt[] | null>();

  constructor(run: ChangeTesting['run']) {
    this.#run = run;
  }

  /** `habits`: a fresh cluster does that too. `unexplained`: none could be measured. */
  async sort(all: readonly Doubt[]): Promise<Record<'doubts' | 'habits' | 'unexplained', readonly Doubt[]>> {
    const sorted: Record<'doubts' | 'habits' | 'unexplained', Doubt[]> = { doubts: [], habits: [], unexplained: [] };
    for (const doubt of all) {
      const ofFresh = await this.#doubtsOf(doubt.step.quorums);
      if (ofFresh === null) sorted.unexplained.push(doubt);
      else sorted[ofFresh.some(({ key }) => key === doubt.key) ? 'habits' : 'doubts'].push(doubt);
    }
    return sorted;
  }

  async #doubtsOf(quorums: QuorumSystem): Promise<readonly Doubt[] | null> {
    const name = quorumsArgument(quorums);
    const known = this.#measured.get(name);
    if (known !== undefined) return known;
    const steps = (await this.#run(freshClusterTest(quorums)))?.steps ?? [];
    const isWhole = steps.length > 0 && steps.every(({ failure }) => failure?.isOutage !== false);
    const doubts = isWhole ? doubtsIn(steps, 0) : null;
    this.#measured.set(name, doubts);
    return doubts;
  }
}
