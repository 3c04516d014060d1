import { availableParallelism } from 'node:os';
import { isProcedure, quorumsArgument } from '#definitions';
import { traitsOf } from '#harness/plan';
import { longOutage } from '#nemesis';
import { usesFastRounds } from '#quorums';
import { hiddenFastRow } from '../measure/observe-fast.ts';
import { ruleCounts, untestedRules } from '../rules/staged-rules.ts';
import type { Trial } from './certificate.ts';
import { certifiedStep, proofsOfSteps, stepsTogether } from './certified-steps.ts';
import { Checklist } from './checklist.ts';
import { DefinitionRuns } from './definition-runs.ts';
import { controlOf, type Evidence, endsTests, partsDone, proofsOf, stagingsOf, trialsOf } from './evidence.ts';
import { FailureComparison, failedMeasurements } from './failure-comparison.ts';
import { failuresIn, measuredFailure } from './failures.ts';
import { denseHuntTest, type FaultTest } from './fault-tests.ts';
import { gatherEvidence } from './gather-evidence.ts';
import { limitsOfTests } from './limits-of-tests.ts';
import { mixedScenesText } from './mixed-nodes.ts';
import { type PlannedTests, planTests } from './plan-tests.ts';
import { lacking } from './proofs.ts';
import { hasSmallBudget, type RunTarget, runsWith } from './run-target.ts';
import { summedRuns } from './summed-runs.ts';
import { type TestedChange, testChange } from './test-change.ts';
import type { Tested, TestsRequest } from './tests-request.ts';
import type { TrialOutcome } from './trial-outcome.ts';
import { unsafeNeighbours } from './unsafe-neighbours.ts';
import { needsOwners, whyRoundsMatter } from './unstated-rounds.ts';
import { inSimulator } from './usual-environment.ts';
import { picksOf, picksSentence } from './wanted-picks.ts';
import { watchedText } from './watched-outages.ts';
import { whyUnchanged } from './way-of-change.ts';

/** After this share of the time limit, the other tests come before further scenes. */
const scenesFirstShare = 1 / 4;
const realRunsMax = 2;

/**
 * Performs the tests of `quorum certify`. The change comes first. The protocol is tested in the simulator wherever the nodes work there, and
 * real nodes then only make the change, beside those tests.
 */
export async function performTests(target: RunTarget, request: TestsRequest): Promise<Tested> {
  const asked = await DefinitionRuns.open(target, request);
  const simulated = asked.isSimulated ? null : await inSimulator(asked.target, request.candidate, request);
  const main = simulated === null ? asked : await DefinitionRuns.open(simulated, request);
  await using _hunts = main.hunts;
  const whyNoChange = whyUnchanged(target, request.settings, request.environment);
  const planned = await planTests(main, request, whyNoChange);
  return await new Certification(
    { main, real: main === asked ? null : asked, planned, whyNoChange },
    request,
  ).perform();
}

/** `main` tests the protocol. `real` null: that is where the user has asked for the nodes. */
type Parts = Readonly<{
  main: DefinitionRuns;
  real: DefinitionRuns | null;
  planned: PlannedTests;
  whyNoChange: string | null;
}>;

class Certification {
  readonly #parts: Parts;
  readonly #request: TestsRequest;
  readonly #comparison: FailureComparison;
  readonly #checklist: Checklist;
  /** Ends all runs, once the answer is known. */
  readonly #over = new AbortController();

  constructor(parts: Parts, request: TestsRequest) {
    [this.#parts, this.#request] = [parts, request];
    this.#comparison = new FailureComparison(parts.main.target, request);
    this.#checklist = new Checklist(request.onProgress);
  }

  async perform(): Promise<Tested> {
    const { main, real, planned, whyNoChange } = this.#parts;
    const ofRuns = whyNoChange === null ? [main, real] : [real];
    this.#checklist.update({
      ...Object.fromEntries(ofRuns.flatMap((runs) => (runs === null ? [] : [[this.#nameOf(runs), false]]))),
      ...partsDone({ tests: planned.tests.map((test) => ({ test, runs: [] })), controls: [], paths: [] }),
    });
    const testReal = async (): Promise<TestedChange | null> =>
      real && (await this.#ticked(real, whyNoChange === null ? this.#testChange(real) : this.#testFaults(real)));
    const testMain = async (): Promise<readonly [readonly TestedChange[], Evidence]> => {
      const changes = whyNoChange === null ? await this.#ticked(main, this.#testChanges(main)) : [];
      return [changes, await this.#gather(changes.length > 0 && changes.every(({ hasPassed }) => hasPassed))];
    };
    const work = [testReal(), testMain()] as const;
    // After an error, the other runs may still report a failure.
    const [ofReal, [ofMain, evidence]] = await Promise.all(work).catch(async (error: unknown) => {
      this.#over.abort();
      await Promise.allSettled(work);
      throw error;
    });
    return this.#conclude(ofMain, ofReal, evidence);
  }

  #nameOf({ where }: DefinitionRuns): string {
    return `${this.#parts.whyNoChange === null ? 'the change' : 'faults'} ${where}`;
  }

  async #ticked<Result extends TestedChange | readonly TestedChange[]>(
    runs: DefinitionRuns,
    work: Promise<Result>,
  ): Promise<Result> {
    const result = await work;
    const hasRun = [result].flat<(TestedChange | readonly TestedChange[])[]>().every((one) => one.runs.length > 0);
    if (hasRun && !this.#over.signal.aborted && !this.#request.signal.aborted)
      this.#checklist.update({ [this.#nameOf(runs)]: true });
    return result;
  }

  /** Faults cause elections, and those may give a node the quorums that its restart has not. So the restarts are also made without any. */
  async #testChanges(runs: DefinitionRuns): Promise<readonly TestedChange[]> {
    const { hasLeader, changeMethod } = runs.target;
    if (!hasLeader || changeMethod !== 'rolling-restart') return [await this.#testChange(runs)];
    const underFaults = await this.#testChange(runs);
    return [underFaults, await this.#testChange(runs, true)];
  }

  async #testChange(runs: DefinitionRuns, isCalm = false): Promise<TestedChange> {
    const tested = await testChange({
      isCalm,
      settings: this.#request.settings,
      where: runs.where,
      run: async (test) => (this.#over.signal.aborted ? null : this.#unlessCutShort(runs, test)),
      take: (test, outcome) => this.#take(test, outcome),
      isOld: async (test, outcome) => {
        const [trial] = await this.#blamed({ tests: [{ test, runs: [outcome] }], paths: [] }, false);
        return trial?.blame?.on === 'today';
      },
    });
    if (!tested.hasPassed && tested.runs.some(endsTests)) this.#over.abort();
    return tested;
  }

  /** Without a change to make, real nodes get the faults that the simulator imitates least well. */
  async #testFaults(real: DefinitionRuns): Promise<TestedChange> {
    const { tests } = await planTests(real, this.#request, this.#parts.whyNoChange);
    const usual = tests.findLast(({ isHunt, isOutage }) => isHunt !== true && isOutage !== true) ?? denseHuntTest;
    const test = { ...usual, what: `${usual.what} ${real.where}` };
    const runs: TrialOutcome[] = [];
    while (runs.length < realRunsMax && runs.every(({ verdict }) => verdict !== 'valid')) {
      const outcome = await this.#unlessCutShort(real, test);
      if (outcome === null) break;
      this.#take(test, outcome);
      runs.push(outcome);
      if (endsTests(outcome)) this.#over.abort();
    }
    return { test, runs, steps: [], hasPassed: false };
  }

  /** A run that was ended early may have left its cluster between two steps, so it says nothing. */
  async #unlessCutShort(runs: DefinitionRuns, test: FaultTest): Promise<TrialOutcome | null> {
    const outcome = await runs.run(test, null, this.#over.signal);
    return this.#over.signal.aborted && outcome?.verdict !== 'invalid' ? null : outcome;
  }

  #take(test: FaultTest, outcome: TrialOutcome): void {
    trialsOf([{ test, runs: [outcome] }]).forEach(this.#request.record);
    this.#request.say(`${test.what}: ${outcome.verdict}`);
  }

  #blamed(evidence: Pick<Evidence, 'tests' | 'paths'>, hasChangePassed: boolean): Promise<readonly Trial[]> {
    const { today } = this.#parts.main.rows;
    const runsOfToday = today.flatMap((row) => (row.isViolation ? measuredFailure(row.measured) : []));
    return this.#comparison.blamed({ ...evidence, runsOfToday, hasChangePassed });
  }

  get #isChange(): boolean {
    const { today, candidate, isTodayAssumed } = this.#request;
    return !isTodayAssumed && quorumsArgument(today) !== quorumsArgument(candidate);
  }

  get #isRolling(): boolean {
    const { changeMethod: method } = this.#parts.main.target;
    return method !== 'log' && !isProcedure(method);
  }

  async #gather(hasChangePassed: boolean): Promise<Evidence> {
    const { main, planned } = this.#parts;
    const { candidate, today, timeLimitMs, nowMs, record, say } = this.#request;
    const hiddenFast = usesFastRounds(candidate) ? hiddenFastRow(planned.hasClaims, main.isSimulated) : null;
    if (hiddenFast !== null)
      say(`The fast path will not be measured: ${hiddenFast.measured}. Add them, or use --environment sim.`);
    const areCleared = async (soFar: Evidence): Promise<boolean> =>
      failuresIn(await this.#blamed(soFar, hasChangePassed)).length === 0;
    const evidence = await gatherEvidence({
      ...planned,
      lanes: main.isSimulated ? availableParallelism() : 1,
      neighbours: unsafeNeighbours(candidate, main.target.model),
      hasSmallBudget: hasSmallBudget(main.target),
      usesAllTime: this.#request.hasTimeLimit,
      stop: this.#over.signal,
      run: main.run.bind(main),
      isLate: () => nowMs() > timeLimitMs * scenesFirstShare,
      afterScenes: () => main.beginHunt(),
      measure: async () => {
        const paths = await main.measure(this.#isChange && runsWith(main.target, today) ? today : null);
        failedMeasurements(paths ?? []).forEach(record);
        return paths;
      },
      ...(this.#isChange && { areCleared, mayClearStalls: hasChangePassed }),
      onEvidence: (soFar) => this.#checklist.update(partsDone(soFar)),
      record,
      say,
    });
    if (evidence.tests.some(({ runs }) => runs.some(endsTests))) this.#over.abort();
    return evidence;
  }

  async #conclude(ofMain: readonly TestedChange[], ofReal: TestedChange | null, gathered: Evidence): Promise<Tested> {
    const first = ofReal === null ? ofMain : [...ofMain, ofReal];
    const { main, real, planned, whyNoChange } = this.#parts;
    const { candidate, today, settings } = this.#request;
    const { target, hunts } = main;
    const changes = whyNoChange === null ? first : [];
    const hasChangePassed = changes.length > 0 && changes.every(({ hasPassed }) => hasPassed);
    const evidence = { ...gathered, tests: [...first, ...gathered.tests] };
    const ofStoppedHunt = await hunts.stop();
    const tests = [...evidence.tests, { test: denseHuntTest, runs: ofStoppedHunt === null ? [] : [ofStoppedHunt] }];
    const outcomes = tests.flatMap((one) => one.runs);
    const counts = planned.hasClaims ? picksOf(outcomes) : null;
    const ofRules = target.hasOwnSimulator
      ? untestedRules('these nodes play no message schedules')
      : ruleCounts(stagingsOf(evidence), planned.setting, { playsScenes: planned.whyNoScenes === null });
    const accounts = outcomes.flatMap(({ run }) => run ?? []);
    const summed = summedRuns(accounts, hunts.evidence, 'try "run" or "hunt"');
    // What a failed change has measured must not be mixed with what the others have.
    const failed = changes.find(({ hasPassed, runs }) => !hasPassed && runs.some(endsTests));
    const steps = stepsTogether((failed === undefined ? changes : [failed]).map((one) => one.steps));
    const { wanted, shown } = proofsOf(evidence, { ...planned, isInterrupted: this.#request.signal.aborted });
    const about = { isSimulated: main.isSimulated, hasRegisters: target.workload === 'register' };
    const coverage = { candidate, evidence, summed, ruleCounts: ofRules, whyNoChange, hasRealNodes: real !== null };
    const hasElections = this.#isChange && this.#isRolling && target.hasLeader;
    const limits = [
      ...lacking(
        'the kind of rounds',
        hasElections ? whyRoundsMatter([today, ...settings.slice(1, -1), candidate], target.model) : null,
      ),
      ...(hasChangePassed ? proofsOfSteps(steps, settings, about) : []),
      ...target.limits,
      ...limitsOfTests({ ...planned, ...coverage, runs: main }),
    ];
    const proofs = { wanted: [...wanted, ...limits], shown, ofRuns: summed.evidence };
    const trials = await this.#blamed({ tests, paths: evidence.paths }, hasChangePassed);
    // Wrong data has ended the tests early. If today's quorums have it too, the change may still be made, so its price matters.
    const lacksPrice = this.#isChange && evidence.paths.length === 0 && failuresIn(trials)[0]?.blame?.on === 'today';
    const latePaths = (lacksPrice ? await main.measure(today) : null) ?? [];
    const mixedScenes = mixedScenesText(planned.mixings, tests);
    const hadOutage = tests.some(({ test, runs }) => test.isOutage && runs.some(({ verdict }) => verdict === 'valid'));
    const splitMs = longOutage[main.isSimulated ? 'simulated' : 'real'].watchMs;
    const watchedOutages = watchedText([
      { where: main.where, rows: main.rows.candidate, steps: ofMain[0]?.steps ?? [], ...(hadOutage && { splitMs }) },
      { where: real?.where ?? '', steps: ofReal?.steps ?? [] },
    ]);
    const isSame = quorumsArgument(today) === quorumsArgument(candidate);
    const where = [main, real].flatMap((runs) => runs?.where ?? []).join(' and ');
    return {
      contestedPicks: { counts, sentence: picksSentence(counts) },
      rules: ofRules,
      denseHunt: hunts.summary,
      foundPhases: main.phases,
      crashRows: isSame ? { ...main.rows, today: main.rows.candidate } : main.rows,
      trials: [...trials, ...failedMeasurements(latePaths)],
      controls: evidence.controls.map(controlOf),
      clusters: main.clusters,
      paths: [...evidence.paths, ...latePaths],
      proofs,
      nodes: `The tests ran on the nodes of ${target.tested.name}, ${where}.`,
      ...(steps.length > 0 && { measuredSteps: steps.map(certifiedStep) }),
      ...(this.#isChange && { performedChange: this.#changeText(changes, trials), isChangePerformed: hasChangePassed }),
      ...(mixedScenes !== '' && { mixedScenes }),
      ...(watchedOutages !== '' && { watchedOutages }),
    };
  }

  #changeText(changes: readonly TestedChange[], trials: readonly Trial[]): string {
    const { whyNoChange } = this.#parts;
    const { settings, environment } = this.#request;
    if (whyNoChange !== null) return `The change was not performed on the nodes: ${whyNoChange}.`;
    if (!changes.every(({ hasPassed }) => hasPassed)) {
      const own = trials.filter(({ what }) => changes.some(({ test }) => test.what === what));
      return own.some(({ verdict }) => verdict === 'invalid')
        ? 'The run that performs the change has failed.'
        : 'No run has shown the change on the nodes.';
    }
    const warning =
      this.#isRolling && needsOwners(settings) ? ' It is not for Raft, and that test can miss two leaders.' : '';
    return `The change was performed on the nodes, under faults, and undone, ${traitsOf(environment).where}.${warning}`;
  }
}
