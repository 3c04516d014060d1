import { addAbortListener } from 'node:events';
import type { PathResult, Trial } from './certificate.ts';
import {
  controlOf,
  type Evidence,
  type EvidenceRules,
  endsTests,
  missingEvidence,
  missingScenes,
  nameOf,
  trialsOf,
} from './evidence.ts';
import { controlTest, type FaultTest, oldDataControl, scenesControl } from './fault-tests.ts';
import { wantsMixedScenes } from './mixed-nodes.ts';
import { firstSceneRuns, laterSceneRuns, repeatedSceneWindows, smallShare } from './scene-runs.ts';
import type { TrialOutcome } from './trial-outcome.ts';
import type { Neighbour } from './unsafe-neighbours.ts';
import { missingOrders, type PickKind, picksOf } from './wanted-picks.ts';

/** Runs a test on a neighbour, or on the candidate. `unwanted` ends it early. Null: there is no time for it. */
type Run = (test: FaultTest, neighbour: Neighbour | null, unwanted: AbortSignal) => Promise<TrialOutcome | null>;

export type Gathering = EvidenceRules &
  Readonly<{
    tests: readonly FaultTest[];
    neighbours: readonly Neighbour[];
    /** Whether to go on testing after the evidence is complete, until the time is up. */
    usesAllTime: boolean;
    /** Whether scenes get the budget of a small program, however large the nodes are (default: false). */
    hasSmallBudget?: boolean;
    /** The number of runs at a time. */
    lanes: number;
    run: Run;
    /** Ends the tests, because another one has given the answer. */
    stop: AbortSignal;
    /** Whether the other tests need the rest of the time. The remaining scenes then come last. */
    isLate(): boolean;
    /** Is called when the simulated scenes have found nothing, and leave their cores to others. */
    afterScenes(): void;
    /** Null: there is no time for it. */
    measure(): Promise<readonly PathResult[] | null>;
    /** Whether today's quorums have all failures so far too, and none of them is an objection. Absent: no change is tested. */
    areCleared?(evidence: Evidence): Promise<boolean>;
    /** Whether that may also hold for alarms and stalls (default: false). */
    mayClearStalls?: boolean;
    onEvidence(soFar: Evidence): void;
    say(line: string): void;
    /** Gets each test of the candidate before its verdict is announced. */
    record(trial: Trial): void;
  }>;

/** `begun`: the end of each run that has begun. */
type Tested = { test: FaultTest; readonly runs: TrialOutcome[]; readonly begun: Promise<void>[] };

/** Without a time limit from the user, missing evidence is sought in this many rounds. */
const roundsDefault = 4;
/** A run with a cleared failure is repeated with new seeds, at most this often. */
const repeatsAfterCrash = 3;
/** A slow election may need longer fault windows. They grow by this factor after a run that proved too little, up to the limit. */
const growth = { factor: 1.5, windowSecondsMax: 30 } as const;
/** The windows of the runs on mixed nodes. The runs of a batch go side by side, and a further batch follows only if evidence is missing. */
const mixedBatches = [[1], [1, 1], [2, 2], [3, 3]] as const;
/** The share of the budget that scenes get with a leader, where the other tests and the controls cost more. */
const shareWithLeader = 3 / 5;

/**
 * Plays the scenes. Then tests the candidate, measures its paths and tries the negative controls, in rounds. A later round repeats only
 * what is missing. The candidate gets the test of the controls in every round in which they do. Wrong data ends the tests. They go on after
 * a crash or a stall, because that must not hide wrong data.
 */
export function gatherEvidence(gathering: Gathering): Promise<Evidence> {
  return new Gatherer(gathering).gather();
}

class Gatherer {
  readonly #gathering: Gathering;
  readonly #tests: readonly Tested[];
  readonly #scenes: Tested | undefined;
  readonly #controls: readonly Readonly<{ neighbour: Neighbour; runs: TrialOutcome[] }>[];
  /** Ends all runs, once the answer is known. */
  readonly #over = new AbortController();
  /** The runs that a crash has spoiled. `again` makes one of the same length. */
  readonly #spoiled: Readonly<{ one: Tested; again(): Promise<void> }>[] = [];
  #paths: readonly PathResult[] = [];

  constructor(gathering: Gathering) {
    this.#gathering = gathering;
    this.#tests = gathering.tests.map((test) => ({ test, runs: [], begun: [] }));
    this.#scenes = this.#tests.find(({ test }) => test.isScenes === true);
    this.#controls = gathering.neighbours.map((neighbour) => ({ neighbour, runs: [] }));
  }

  async gather(): Promise<Evidence> {
    const { stop } = this.#gathering;
    if (stop.aborted) return this.#evidence;
    using _stopping = addAbortListener(stop, () => this.#over.abort());
    await this.#testAll();
    await this.#repeatSpoiled();
    // Nodes with other quorums overwrite a value that only the declared ones have chosen.
    if (!this.#evidence.tests.some(({ runs }) => runs.some(isOnlyByVotes))) return this.#evidence;
    this.#paths = (await this.#gathering.measure()) ?? this.#paths;
    if (!this.#hasPath('contradicted')) return this.#evidence;
    const tests = this.#evidence.tests.map(({ test, runs }) => ({ test, runs: runs.map(withOtherQuorums) }));
    return { ...this.#evidence, tests };
  }

  get #evidence(): Evidence {
    return { tests: this.#tests, controls: this.#controls, paths: this.#paths };
  }

  #isOver(): boolean {
    return this.#over.signal.aborted;
  }

  async #testAll(): Promise<void> {
    const gathering = this.#gathering;
    const scenes = this.#scenes;
    const play = async (windows: number): Promise<void> => scenes && this.#run(scenes, windows);
    const share = gathering.setting.hasLeader ? shareWithLeader : 1;
    const postponed: number[] = [];
    await this.#inLanes(firstSceneRuns, play);
    if (scenes !== undefined && missingScenes(this.#evidence, gathering) !== null) await this.#measureEarly();
    for (const mixed of this.#tests) if (mixed.test.mixedQuorums !== undefined) await this.#playMixed(mixed);
    await this.#inLanes(this.#runsAfter(scenes?.runs ?? [], share), async (windows) =>
      gathering.isLate() ? void postponed.push(windows) : play(windows),
    );
    // The nodes may have a leader that the definition does not name, and that nobody replaces.
    if (!gathering.setting.hasLeader) await this.#measureEarly();
    if (!this.#isOver()) gathering.afterScenes();
    for (let round = 1; gathering.usesAllTime || round <= roundsDefault; round += 1) {
      if (!(await this.#round(round)) || (this.#hasComplaint() && !gathering.usesAllTime)) break;
      // The rounds may use all the time, so this cannot wait for their end.
      await this.#repeatSpoiled();
    }
    // The crashes that the nodes survive are worth knowing, also if the rounds have ended before their turn.
    const hasWrongData = this.#evidence.tests.some(({ runs }) =>
      runs.some((run) => endsTests(run) || isOnlyByVotes(run)),
    );
    if (this.#paths.length === 0 && !hasWrongData && !gathering.stop.aborted) await this.#measure();
    if (!this.#hasPath('contradicted')) await this.#inLanes(postponed, play);
  }

  /** Nodes that do not survive one crash spoil every test with faults, often at great cost. So those that give cause are measured first. */
  async #measureEarly(): Promise<void> {
    if (this.#isOver() || this.#paths.length > 0) return;
    await this.#measure();
    if (this.#paths.some(({ isFragile }) => isFragile === true)) this.#over.abort();
  }

  /** If the first runs got no verdict, more of the same would not help. */
  async #playMixed(mixed: Tested): Promise<void> {
    for (const batch of mixedBatches) {
      await this.#inLanes(batch, (windows) => this.#run(mixed, windows));
      if (!isDecided(mixed.runs) || !this.#wantsMixed(mixed)) return;
    }
  }

  #wantsMixed({ test, runs }: Tested): boolean {
    return this.#gathering.mixings.some((mixing) => mixing.test?.what === test.what && wantsMixedScenes(mixing, runs));
  }

  /** Returns whether another round could add something. */
  async #round(round: number): Promise<boolean> {
    const gathering = this.#gathering;
    const all = this.#tests.flatMap(({ runs }) => runs);
    const seen = picksOf(all);
    const lacksOrder = (kinds: readonly PickKind[]): boolean =>
      round <= roundsDefault && missingOrders(kinds, seen).length > 0;
    const isComplete = missingEvidence(this.#evidence, gathering).length === 0 && !lacksOrder(gathering.setting.picks);
    if (isComplete && !gathering.usesAllTime) return false;
    const open = this.#controls.filter((control) => controlOf(control).convicted === 0);
    const due = this.#tests.filter((one) => {
      const { picks = [], isOfControls, isSpare, isScenes, isOutage } = one.test;
      return (
        (((isComplete && isOutage !== true) || !isDecided(one.runs)) && (isSpare !== true || one.runs.length > 0)) ||
        (gathering.hasClaims && picks.some((kind) => seen[kind] === 0)) ||
        lacksOrder(picks) ||
        (round > 1 && this.#wantsMixed(one)) ||
        (round > 1 && isOfControls === true && open.length > 0) ||
        (round > 1 && isScenes === true && missingScenes(this.#evidence, gathering) !== null)
      );
    });
    for (const one of due) if (one.runs.length > 0 && !isDecided(one.runs)) one.test = withLongerWindows(one.test);
    const sceneWindows =
      gathering.hasSmallBudget === true
        ? 1
        : repeatedSceneWindows[gathering.setting.hasLeader ? 'withLeader' : 'withoutLeader'];
    await this.#inLanes(due, (one) => this.#run(one, one === this.#scenes ? sceneWindows : one.test.windows));
    const hasRun = this.#tests.flatMap(({ runs }) => runs).length > all.length;
    if (this.#isOver() || (due.length > 0 && !hasRun)) return false;
    if (gathering.setting.hasLeader && !someRun(this.#evidence, 'hasLeaderChange'))
      return round === 1 && !due.every(({ runs }) => runs[0]?.verdict === 'valid');
    if (this.#hasPath('contradicted')) return false;
    if ((this.#paths.length === 0 || this.#hasPath('unmeasured')) && !(await this.#measure())) return false;
    let hasTime = true;
    await this.#inLanes(open, async (control) => {
      const outcome = await gathering.run(this.#testOf(control.neighbour), control.neighbour, this.#over.signal);
      hasTime &&= outcome !== null;
      if (outcome === null || this.#isOver()) return;
      control.runs.push(outcome);
      gathering.onEvidence(this.#evidence);
      gathering.say(
        `${nameOf(control.neighbour)}: ${controlOf(control).convicted > 0 ? 'convicted' : 'not convicted'}`,
      );
    });
    return hasTime && (hasRun || open.length > 0 || this.#hasPath('unmeasured'));
  }

  async #run(one: Tested, windows: number): Promise<void> {
    const earlier = [...one.begun];
    const { promise, resolve } = Promise.withResolvers<void>();
    one.begun.push(promise);
    try {
      const outcome = await this.#gathering.run({ ...one.test, windows }, null, this.#over.signal);
      // If two seeds fail side by side, the answer must not depend on which of them is faster.
      if (outcome?.verdict === 'invalid') await Promise.all(earlier);
      if (outcome !== null) await this.#take(one, outcome, () => this.#run(one, windows));
    } finally {
      resolve();
    }
    // Twice, because one failed start may be an accident.
    if (this.#tests.flatMap(({ runs }) => runs).length > 1 && !someRun(this.#evidence, 'hasServed')) this.#over.abort();
  }

  /** If a failure is an objection, the answer is known, and no repeat can change it. */
  async #repeatSpoiled(): Promise<void> {
    const placeOf = (one: Tested): number => this.#tests.indexOf(one);
    for (let repeat = 0; this.#spoiled.length > 0; repeat += 1) {
      const due = this.#spoiled.splice(0).toSorted((first, second) => placeOf(first.one) - placeOf(second.one));
      if (repeat === repeatsAfterCrash || this.#isOver()) return;
      if ((await this.#gathering.areCleared?.(this.#evidence)) !== true) return;
      await this.#inLanes(due, ({ again }) => again());
    }
  }

  /** A run that was ended early counts only if it has found a violation. */
  async #take(one: Tested, outcome: TrialOutcome, again: () => Promise<void>): Promise<void> {
    const { test, runs } = one;
    const gathering = this.#gathering;
    if (this.#isOver() && outcome.verdict !== 'invalid') return;
    for (const trial of trialsOf([{ test, runs: [outcome] }])) gathering.record(trial);
    gathering.say(`${test.what}: ${outcome.verdict}`);
    runs.push(outcome);
    const mayClear = gathering.mayClearStalls === true;
    const isSpoiling = (run: TrialOutcome): boolean =>
      run.hasOnlyCrashes === true || (mayClear && run.verdict === 'invalid');
    if (outcome.verdict !== 'valid' && runs.some(isSpoiling)) this.#spoiled.push({ one, again });
    gathering.onEvidence(this.#evidence);
    if (isOnlyByVotes(outcome) || endsTests(outcome)) this.#over.abort();
  }

  /** Returns whether the tests should go on. */
  async #measure(): Promise<boolean> {
    const paths = await this.#gathering.measure();
    if (paths === null) return false;
    const agreed = this.#paths.filter(({ outcome }) => outcome === 'agrees');
    this.#paths = paths.map((one) => {
      const best = agreed.find(({ path }) => path === one.path && one.outcome === 'unmeasured') ?? one;
      // No later measurement makes up for a crash.
      const violation = this.#paths.find(({ path }) => path === one.path)?.violation ?? one.violation;
      return { ...best, ...(violation !== undefined && { violation }) };
    });
    for (const { path, outcome } of this.#paths) this.#gathering.say(`${path}: ${outcome}`);
    this.#gathering.onEvidence(this.#evidence);
    return !this.#hasPath('contradicted');
  }

  /** The windows of the runs of scenes that follow the first ones. If none of those got a verdict, more of the same would not help. */
  #runsAfter(first: readonly TrialOutcome[], share: number): readonly number[] {
    const costs = first.flatMap(({ cost }) => cost ?? []);
    const { setting, hasSmallBudget = false } = this.#gathering;
    const canGoOn = first.some(({ verdict, staging }) => verdict === 'valid' || staging !== undefined);
    return canGoOn ? laterSceneRuns(costs, hasSmallBudget ? smallShare(costs, share) : share, setting.hasLeader) : [];
  }

  #testOf(neighbour: Neighbour): FaultTest {
    if (neighbour.phase === null) return oldDataControl;
    if (this.#scenes !== undefined) return scenesControl;
    return controlTest(
      neighbour,
      Math.max(...this.#tests.map(({ test }) => (test.startsWith === undefined ? test.windowSeconds : 0))),
    );
  }

  /** No later run makes up for a complaint, so further rounds cannot complete the evidence. */
  #hasComplaint(): boolean {
    return this.#tests.some(({ runs }) => runs.some(({ complaint }) => complaint !== undefined));
  }

  #hasPath(wanted: PathResult['outcome']): boolean {
    return this.#paths.some(({ outcome, isHidden }) => outcome === wanted && isHidden !== true);
  }

  /** The items begin in their order, so each gets the same seed with any number of lanes. */
  async #inLanes<Item>(items: readonly Item[], perform: (item: Item) => Promise<void>): Promise<void> {
    const queue = items.values();
    const lane = async (): Promise<void> => {
      for (const item of queue) if (!this.#isOver()) await perform(item);
    };
    await this.#together(Array.from({ length: this.#gathering.lanes }, lane));
  }

  /** After an error, it ends the other work and waits for it, because that may still report a failure. */
  async #together(work: readonly Promise<void>[]): Promise<void> {
    try {
      await Promise.all(work);
    } catch (error) {
      this.#over.abort();
      await Promise.allSettled(work);
      throw error;
    }
  }
}

function isOnlyByVotes({ conflict, twoChosen }: TrialOutcome): boolean {
  return conflict === null && twoChosen !== null;
}

function isDecided(runs: readonly TrialOutcome[]): boolean {
  return runs.some(({ verdict }) => verdict === 'valid' || verdict === 'invalid');
}

function withOtherQuorums(outcome: TrialOutcome): TrialOutcome {
  if (!isOnlyByVotes(outcome)) return outcome;
  const sentence = `the nodes use other quorums, so this says nothing about the new ones: ${outcome.sentence}`;
  return { ...outcome, verdict: 'unknown', sentence };
}

function someRun({ tests }: Evidence, fact: 'hasServed' | 'hasLeaderChange'): boolean {
  return tests.some(({ runs }) => runs.some((run) => run[fact]));
}

function withLongerWindows(test: FaultTest): FaultTest {
  return { ...test, windowSeconds: Math.min(growth.windowSecondsMax, Math.round(test.windowSeconds * growth.factor)) };
}
