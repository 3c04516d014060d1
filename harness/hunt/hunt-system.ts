import { isDeepStrictEqual } from 'node:util';
import { counted, visibleText } from '#foundation';
import type { KnownBug } from '#interfaces';
import { policy, printFault } from '#nemesis';
import { Change } from '../coverage/index.ts';
import type { SentFinding } from '../failure/sent-finding.ts';
import { Laboratory } from '../lab/laboratory.ts';
import { traitsOf } from '../plan/environment-traits.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import type { TestedSystem } from '../plan/tested-system.ts';
import { pointLatest } from '../run/run-store.ts';
import { environmentNamed, faultsOfPlan, refuseMissingFaults } from '../runner/environment-named.ts';
import { prepareTests } from '../runner/plan-tests.ts';
import type { TestRunner } from '../runner/test-runner.ts';
import { type BaselineSystem } from '../triage/baseline.ts';
import { Combinations, choicesOf, type FixedOptions, likelyCombinations, offeredFault } from './draws/combinations.ts';
import { isDense } from './draws/dense-draws.ts';
import { FailingSettings } from './draws/failing-settings.ts';
import { HuntDraws } from './draws/hunt-draws.ts';
import { isTurn } from './draws/is-turn.ts';
import { leftOutFaults } from './draws/left-out.ts';
import { isShownByNode, UsableValues } from './draws/varied-clients.ts';
import { HuntEnding } from './hunt-ending.ts';
import { HuntFindings } from './hunt-findings.ts';
import { HuntLearning, type MemoryFolders, type WorkerUpdate } from './hunt-learning.ts';
import { HuntLog } from './hunt-log.ts';
import type { KnownTrigger } from './known-triggers.ts';
import type { Findings } from './report/findings.ts';
import type { HuntOffer } from './report/hunt-proofs.ts';
import { HuntRecord } from './report/hunt-record.ts';
import type { HuntedSystem } from './report/hunt-report.ts';
import type { WatchedHunt } from './report/page/hunt-watch.ts';
import type { Combination } from './runs/combination.ts';
import { huntCases } from './runs/hunt-cases.ts';
import type { HuntedPlan } from './runs/hunt-runs.ts';
import { HuntRuns, type PlanAttempt } from './runs/hunt-runs.ts';
import { MergedRuns } from './runs/merged-runs.ts';

/** Null: no limit. At the time limit, the current runs are healed and judged. `workers`: the number of simulations at the same time. */
export type HuntContext = Readonly<{
  runner: TestRunner;
  store: string;
  firstSeed: number;
  runsMax: number | null;
  timeLimitMs: number | null;
  workers: number;
  /** Whether the hunt goes on after a failure (default: false). */
  continues?: boolean;
  /** Whether it explains its simulated findings by experiments (default: false). */
  explains?: boolean;
  /** The bugs that the definition or a suite lists. The hunt goes on after those findings (default: none). */
  known?: readonly KnownBug[];
  /** The known finding at which it ends all the same (default: none). */
  expects?: string | undefined;
  /** The earlier build whose findings are not new (default: none). */
  baseline?: BaselineSystem | undefined;
  /** The hunt that this one is a part of (default: none). */
  whole?: WholeHunt;
  /** Absent: it keeps nothing for later hunts, and looks neither at places nor at the coverage. */
  memory?: MemoryFolders;
  /** Whether it gets a folder in the store, with its page (default: false). */
  hasPage?: boolean;
  /** Completes the last report, before the page gets it (default: it stays as it is). */
  complete?: ((report: HuntedSystem) => Promise<HuntedSystem>) | undefined;
  /** Whether the user has set a limit, so that a hunt that is cancelled before it is `unknown` (default: false). */
  hasOwnLimit?: boolean;
  /** Gets all findings so far, before one of them is announced. */
  onFindings?: ((findings: readonly SentFinding[]) => void) | undefined;
  /** Gives the user the last report. Until then, the next hunt would report its findings. */
  answer?: (report: WatchedHunt) => void;
}>;

export type WholeHunt = Readonly<{
  /** False: it has all its runs. */
  mayRun(signal: AbortSignal): Promise<boolean>;
  /** `fresh`: the situations that are new to this part. The run has no directory unless this part keeps it. */
  tell(run: HuntedPlan, fresh: readonly string[], update: WorkerUpdate): Promise<void>;
  /** The run has failed. It is told when it has its standing. */
  suspect(run: HuntedPlan): void;
  /** Call it after experiments. `summary`: the fields of the report that this part has counted for itself. */
  tellFindings(findings: Findings, summary: Partial<HuntedSystem>): Promise<void>;
  /** What all parts have learned so far. */
  memory(signal: AbortSignal): Promise<Readonly<{ tables: unknown; triggers: readonly KnownTrigger[] }>>;
}>;

export type OpenedHunt = HuntOffer & Readonly<{ combinations: Combinations; isSimulated: boolean; title: string }>;

/** Runs combinations of workloads, settings and faults on a system until one fails. Valid runs are removed. @throws UsageError */
export async function huntSystem(
  system: TestedSystem,
  fixed: FixedOptions,
  context: HuntContext,
): Promise<WatchedHunt> {
  const {
    runner,
    store,
    firstSeed,
    runsMax,
    timeLimitMs,
    workers,
    continues = false,
    known = [],
    baseline,
    whole,
  } = context;
  const say = (line: string): void => runner.say(visibleText(line));
  const log = (line: string): void => (runner.log ?? runner.say)(visibleText(line));
  const lines = new HuntLog({ say, log });
  const startMs = performance.now();
  const deadline =
    timeLimitMs === null
      ? new AbortController().signal
      : AbortSignal.timeout(Math.ceil(Math.min(timeLimitMs, 2 ** 31 - 1)));
  const opened = await openHunt(system, fixed, context);
  const { combinations, isSimulated } = opened;
  const passesFindings = continues || known.length > 0 || baseline !== undefined;
  // A run that ended at an old violation would hide a new one that comes later.
  const earlyEnd = combinations.canEndEarly && !passesFindings && { endsAtViolation: true };
  const timing = combinations.canCompare && baseline !== undefined && { isComparable: true };
  const record = new HuntRecord(system.name, opened, { continues: passesFindings });
  using lab = new Laboratory({ runner, store, deadline });
  const leftMs = (): number => (timeLimitMs ?? Number.POSITIVE_INFINITY) - (performance.now() - startMs);
  using change = isSimulated && baseline !== undefined ? new Change() : null;
  const fingerprints = known.map(({ fingerprint }) => fingerprint);
  const save = (): void => ending.save();
  using findings = await HuntFindings.open(
    { ...context, ...opened, known: fingerprints, system, record, lab, deadline, leftMs, say, log, lines, save },
    change,
  );
  const sizes = fixed.nodes === undefined && fixed.quorums === undefined ? (system.hunt?.nodes ?? []) : [];
  using learning = new HuntLearning(system.name, isSimulated ? context.memory : undefined, say);
  const { memory, coverage } = learning;
  memory.coverage.change = change;
  const circumstances = { sizes, memory, untriedFaults: () => record.wantedFaults, say };
  const draws = new HuntDraws(combinations, circumstances);
  const runs = new HuntRuns(system, lab, { runner, store, deadline, coverage });
  const failing = new FailingSettings(combinations.settings);
  const avoiding = (one: Combination): Combination => {
    const other = { ...one, set: failing.avoided(one) };
    // With another setting, the system may not have to survive the same faults.
    const chosen = isDeepStrictEqual(combinations.faults(other), combinations.faults(one)) ? other : one;
    return findings.avoiding(chosen);
  };
  const values = new UsableValues(say);
  /** A hunt sabotages the check of `eventually` only until one run has done so. */
  let sparing: Pick<Combination, 'sparesCheck'> = {};
  const sum = new MergedRuns(firstSeed, runsMax);
  const detailed = (report: HuntedSystem): HuntedSystem => ({ ...report, ...learning.report(), ...findings.avoidance });
  using ending = new HuntEnding({ ...context, name: system.name, title: opened.title, startMs, record, sum, detailed });
  const { watch } = ending;
  const isRepeated = (number: number): boolean => policy.order.repeated.some((row) => isTurn(row, number));
  const runsTwice = (number: number, one: Combination, ended: PlanAttempt): boolean => {
    if (!record.isNewFailure(ended)) return isRepeated(number);
    if (findings.hold({ ...ended, number, one, freshCount: 0 })) watch.suspect(number, ended.sentence);
    lines.failed(number, ended);
    return true;
  };
  /** The runs that have ended before their turn. */
  const uncounted = new Map<number, PlanAttempt>();
  const cases = huntCases<Combination, PlanAttempt>(
    {
      draw: (seed) =>
        values.withoutRefused(
          avoiding({ ...draws.races.withoutRefused(draws.draw(seed)), ...earlyEnd, ...timing, ...sparing }),
        ),
      run: async (drawn, { number, unwanted }) => {
        if (!findings.hasTimeForRun) return null;
        if ((await whole?.mayRun(AbortSignal.any([runner.stop, deadline]))) === false) return null;
        const shared = await whole?.memory(AbortSignal.any([runner.stop, deadline]));
        if (shared !== undefined) memory.adopt(shared.tables);
        findings.adopt(shared?.triggers ?? []);
        const confirm = (first: PlanAttempt) => findings.confirm(first, { mustRepeat: isRepeated(number), unwanted });
        const perform = (plan: RunPlan, matters: (ended: PlanAttempt) => boolean): Promise<PlanAttempt | null> =>
          isSimulated
            ? runs.twice(plan, { matters, confirm }, AbortSignal.any([unwanted, ending.overdue]))
            : runs.once(plan, unwanted);
        const run = (one: Combination): Promise<PlanAttempt | null> =>
          perform(combinations.plan(one), (ended) => runsTwice(number, one, ended));
        const ended = await values.run(drawn, {
          calmly: async (one) => {
            const trial = await perform(
              combinations.calmPlan(one),
              (first) => isShownByNode(first) && runsTwice(number, one, first),
            );
            if (trial?.verdict !== 'invalid') lab.settle(trial?.directory ?? null, false);
            return trial;
          },
          asDrawn: (one) => draws.withUsableSize(one, (sized) => draws.races.withUsableHolds(sized, run)),
        });
        if (ended === null) return null;
        uncounted.set(number, ended);
        findings.hold({ ...ended, number, one: drawn, freshCount: 0 });
        return ended;
      },
    },
    {
      firstSeed,
      continues: () => findings.goesOn,
      atOnce: isSimulated ? workers : 1,
      ...(runsMax !== null && { runsMax }),
      onStart: ({ number, one }) => {
        if (lab.isOver || !findings.hasTimeForRun) return;
        lines.started(number, one, performance.now() - startMs);
      },
      onEnd: async (run, fresh) => {
        if (run.verdict === 'invalid') {
          whole?.suspect(run);
          lines.failed(run.number, run);
        }
        const ended = await findings.triaged(run);
        const { number, verdict, directory, second } = ended;
        uncounted.delete(number);
        const isFinding = record.isNewFailure(ended);
        const kept = record.keptDirectories(ended);
        for (const one of kept) lab.settle(one, true);
        const own = record.add(ended);
        sum.add(firstSeed, ended, fresh);
        if (verdict === 'invalid' || kept.length > 0) save();
        lines.ended(ended);
        const statistics = learning.learnFrom(ended);
        failing.learn(ended.one, verdict);
        draws.races.learn(ended);
        if (ended.hasSabotaged === true) sparing = { sparesCheck: true };
        if (ended.performed && ended.cost && ended.one.holdsThreads !== true)
          draws.dense.learn({ ...ended.performed, ...ended.cost });
        watch.add({ ...learning.reach, run: number, signs: sum.hunted.reached.size, isFinding });
        if (isFinding && directory !== null) pointLatest(store, directory);
        const ifKept = (one: string | null): string | null => (one !== null && kept.includes(one) ? one : null);
        const aside = (ended.aside ?? []).map((one) => ({ ...one, directory: ifKept(one.directory) }));
        await whole?.tell({ ...ended, directory: ifKept(directory), aside }, fresh, learning.update(statistics));
        await findings.follow(ended, own);
        for (const one of [ended, second, ...(ended.aside ?? [])].flatMap((run) => run?.directory ?? []))
          lab.settle(one, false);
        await whole?.tellFindings(record.findings, findings.avoidance);
      },
    },
  );
  return await ending.after(async () => {
    await cases;
    for (const [number, ended] of uncounted) findings.leaveOut(number, ended);
    await findings.finish();
    await whole?.tellFindings(record.findings, findings.avoidance);
    return {};
  });
}

/** Checks the options, and says what the hunt will draw. @throws UsageError */
export async function openHunt(system: TestedSystem, fixed: FixedOptions, context: HuntContext): Promise<OpenedHunt> {
  const { runner, firstSeed, timeLimitMs, workers } = context;
  const say = (line: string): void => runner.say(visibleText(line));
  const environment = await environmentOf(system, fixed, context);
  const isSimulated = traitsOf(environment).isVirtual;
  const combinations = await possibleCombinations(system, { ...fixed, environment }, isSimulated ? null : timeLimitMs);
  const first = combinations.draw(firstSeed);
  // The settings that some faults need, so that the list has those too.
  const needed = Object.values(system.hunt?.onlyWith ?? {}).flat();
  const set = combinations.settings.map(
    (values, index) => values.find((value) => needed.includes(value)) ?? first.set[index] ?? '',
  );
  const kinds = combinations.faults({ ...first, set }).filter((kind) => fixed.when === undefined || isDense(kind));
  const entries = kinds.flatMap(choicesOf).map(printFault);
  const title = `${system.name} on ${environment}`;
  say(`hunting ${title} from seed ${firstSeed}${isSimulated ? `, ${counted(workers, 'run')} at a time` : ''}`);
  say(`workloads: ${combinations.workloads.join(', ')}; faults: ${fixed.nemesis ?? (entries.join(', ') || 'none')}`);
  const leftOut = leftOutFaults(combinations, first);
  for (const faults of leftOut) say(`no ${faults}`);
  if (combinations.settings.length > 0) say(`settings: ${[...new Set(combinations.settings.flat())].join(', ')}`);
  // The simulator sees every look at a clock. A server that never looks at its wall clock survives a wrong one, as the definition says.
  const offered = (system.hunt?.faults ?? [])
    .map((entry) => offeredFault(entry).name)
    .filter((name) => !(isSimulated && name === 'clock'));
  return {
    combinations,
    kinds: [...new Set(kinds.map(({ name }) => name))],
    slow: kinds.filter((kind) => !isDense(kind)).map(({ name }) => name),
    listed: combinations.givenFaults === null ? offered : [],
    asked: combinations.givenFaults ?? [],
    isBundled: system.open(combinations.calmPlan(first)).profile.isBundled === true,
    workloads: combinations.workloads,
    settings: combinations.settings.flat(),
    races: fixed.races,
    leftOut,
    isSimulated,
    title,
  };
}

/** Only with faults that the environment has on this machine. @throws UsageError if it is unavailable, or a given fault is missing */
async function possibleCombinations(
  system: TestedSystem,
  fixed: FixedOptions & Readonly<{ environment: string }>,
  huntMs: number | null,
): Promise<Combinations> {
  const { environment } = fixed;
  const any = new Combinations(system, fixed, null);
  const { profile } = system.open(any.plan(any.draw(0)));
  const capabilities = await (await environmentNamed(environment, [], profile)).capabilities(profile);
  return new Combinations(system, fixed, huntMs, (plan) =>
    // A delay needs the same links as link faults.
    refuseMissingFaults(environment, capabilities, [...faultsOfPlan(plan), ...(plan.linkDelayMs > 0 ? ['link'] : [])]),
  );
}

/** Chooses the environment as `run` does, and removes what killed runs have left. @throws UsageError */
async function environmentOf(
  system: TestedSystem,
  fixed: FixedOptions,
  { store, runner }: HuntContext,
): Promise<string> {
  const likely = likelyCombinations(system, fixed);
  const { environment, workload, nemesis, nemesisIntervalMs, timeLimitMs } = likely.plan({
    ...likely.draw(0),
    faults: [],
  });
  const timing = { nemesisInterval: `${nemesisIntervalMs}ms`, timeLimit: `${timeLimitMs}ms` };
  const { when: _when, episodes: _episodes, ...ofAll } = fixed;
  const [test] = await prepareTests(system, { ...ofAll, workload, nemesis, ...timing }, { store, say: runner.say });
  return test?.plan.environment ?? environment;
}
