import { isDeepStrictEqual } from 'node:util';
import { counted, visibleText } from '#foundation';
import { traitsOf } from '../plan/environment-traits.ts';
import type { TestedSystem } from '../plan/tested-system.ts';
import { pointLatest } from '../run/run-store.ts';
import { environmentNamed, faultsOfPlan, refuseMissingFaults } from '../runner/environment-named.ts';
import { prepareTests } from '../runner/plan-tests.ts';
import type { TestRunner } from '../runner/test-runner.ts';
import { type Combination, Combinations, type FixedOptions, likelyCombinations } from './combinations.ts';
import { isDense } from './dense-draws.ts';
import { FailingSettings } from './failing-settings.ts';
import { failureKind } from './failure-kind.ts';
import { huntCases } from './hunt-cases.ts';
import { HuntDraws } from './hunt-draws.ts';
import { type HuntedPlan, type HuntedSystem, huntedSystem } from './hunt-report.ts';
import { HuntRuns, type PlanAttempt } from './hunt-runs.ts';
import type { Attempt } from './search.ts';
import { nothingTried, triedTogether } from './tried.ts';
import { type FinishedRun, type Untried, untried } from './untried.ts';

/** Null: no limit. The time limit aborts the current runs. `workers`: the number of simulations at the same time. */
export type HuntPlace = Readonly<{
  runner: TestRunner;
  store: string;
  firstSeed: number;
  runsMax: number | null;
  timeLimitMs: number | null;
  workers: number;
  /** Whether the hunt goes on after a failure (default: false). */
  continues?: boolean;
}>;

/** The first runs that ended `unknown` are kept, so that the user can see why. */
const unknownKeptMax = 3;
/** A hunt that continues keeps the first run of so many kinds of failure. */
const failuresKeptMax = 20;
/** Of this many simulations, the first runs twice. */
const sampleEvery = 10;
const withoutPower =
  'no power failures, so a missing sync stays unnoticed; to try them, add "hunt: { faults: [power] }"';

/** Runs combinations of workloads, settings and faults on a system until one fails. Valid runs are removed. @throws UsageError */
export async function huntSystem(system: TestedSystem, fixed: FixedOptions, place: HuntPlace): Promise<HuntedSystem> {
  const { runner, store, firstSeed, runsMax, timeLimitMs, workers, continues = false } = place;
  const say = (line: string): void => runner.say(visibleText(line));
  const startMs = performance.now();
  const deadline =
    timeLimitMs === null
      ? new AbortController().signal
      : AbortSignal.timeout(Math.ceil(Math.min(timeLimitMs, 2 ** 31 - 1)));
  const environment = await environmentOf(system, fixed, place);
  const isSimulated = traitsOf(environment).isVirtual;
  const combinations = await possibleCombinations(system, { ...fixed, environment }, isSimulated ? null : timeLimitMs);
  const first = combinations.draw(firstSeed);
  const kinds = combinations
    .faults(first)
    .filter((kind) => fixed.when === undefined || isDense(kind, combinations.actions))
    .flatMap(({ whole, variants }) => whole ?? variants);
  say(
    `hunting ${system.name} on ${environment} from seed ${firstSeed}${isSimulated ? `, ${counted(workers, 'run')} at a time` : ''}`,
  );
  say(`workloads: ${combinations.workloads.join(', ')}; faults: ${fixed.nemesis ?? (kinds.join(', ') || 'none')}`);
  if (combinations.lacksPower(first)) say(withoutPower);
  if (combinations.settings.length > 0) say(`settings: ${combinations.settings.flat().join(', ')}`);

  const sizes = fixed.nodes === undefined && fixed.quorums === undefined ? (system.hunt?.nodes ?? []) : [];
  const finished: FinishedRun[] = [];
  const untriedNow = (): Untried => untried({ faults: kinds, workloads: combinations.workloads }, finished);
  const circumstances = { fixed, sizes, untriedFaults: () => untriedNow().faults, say };
  const draws = isSimulated || fixed.when !== undefined ? new HuntDraws(combinations, circumstances) : null;
  using runs = new HuntRuns(system, { runner, store, deadline });
  const unknown: HuntedPlan[] = [];
  const failures = new Map<string, { first: HuntedPlan; count: number }>();
  const isNewFailure = (ended: Attempt): boolean =>
    ended.verdict === 'invalid' && failures.size < failuresKeptMax && !failures.has(failureKind(ended));
  const failing = new FailingSettings(combinations.settings);
  const avoiding = (one: Combination): Combination => {
    const other = { ...one, set: failing.avoided(one) };
    // With another setting, the system may not have to survive the same faults.
    return isDeepStrictEqual(combinations.faults(other), combinations.faults(one)) ? other : one;
  };
  let [tried, lastNewsRun] = [nothingTried, 0];
  const repeats = { twice: 0, different: 0, first: null as HuntedPlan | null };
  const hunted = await huntCases<Combination, PlanAttempt>(
    {
      draw: (seed) => avoiding((draws ?? combinations).draw(seed)),
      vary: (one, seed) => avoiding((draws ?? combinations).vary(one, seed)),
      run: (drawn, { number, unwanted }) => {
        const run = (one: Combination): Promise<PlanAttempt | null> =>
          isSimulated
            ? runs.twice(combinations.plan(one), (ended) => number % sampleEvery === 1 || isNewFailure(ended), unwanted)
            : runs.once(combinations.plan(one), unwanted);
        return draws?.withUsableSize(drawn, run) ?? run(drawn);
      },
    },
    {
      firstSeed,
      continues,
      atOnce: isSimulated ? workers : 1,
      ...(runsMax !== null && { runsMax }),
      onStart: ({ number, one, parent }) => {
        if (runner.stop.aborted || deadline.aborted) return;
        const like = parent === null ? '' : `, like run ${parent}`;
        say(
          `run ${number}${like}, after ${Math.round((performance.now() - startMs) / 1000)} s: ${combinations.text(one)}`,
        );
      },
      onEnd: (ended) => {
        const { number, verdict, sentence, news, directory, second } = ended;
        const differs = second !== undefined && second.difference !== null;
        const again = second === undefined ? '' : `; a second run ${differs ? 'differed' : 'was the same'}`;
        const outcome = `${verdict}${verdict === 'valid' ? '' : `: ${sentence}`}`;
        say(`  ${isSimulated ? `run ${number}: ` : ''}${outcome} (${counted(news, 'new situation')}${again})`);
        if (verdict === 'unknown' && unknown.length < unknownKeptMax) unknown.push(ended);
        finished.push({ ...ended.one, injected: ended.injected });
        failing.learn(ended.one, verdict);
        if (ended.one.dense !== undefined) draws?.dense.learn(ended.failoversMs ?? []);
        tried = triedTogether(tried, ended.tried ?? nothingTried);
        if (news > 0) lastNewsRun = number;
        if (second !== undefined) repeats.twice += 1;
        if (differs) repeats.different += 1;
        if (differs) repeats.first ??= ended;
        const isFinding = isNewFailure(ended);
        if (isFinding) failures.set(failureKind(ended), { first: ended, count: 0 });
        const known = verdict === 'invalid' ? failures.get(failureKind(ended)) : undefined;
        if (known !== undefined) known.count += 1;
        runs.settle(directory, isFinding || unknown.includes(ended) || repeats.first === ended);
        if (isFinding && directory !== null) pointLatest(store, directory);
        runs.settle(second?.directory ?? null, repeats.first === ended);
      },
    },
  );
  const durationMs = Math.round(performance.now() - startMs);
  const isInterrupted = runner.stop.aborted;
  const checked = isSimulated ? { ...repeats, name: system.name } : null;
  return huntedSystem(hunted, {
    failures: [...failures.values()],
    unknown,
    tried,
    lastNewsRun,
    untried: untriedNow(),
    hasAllRuns: finished.length === runsMax,
    repeats: checked,
    store,
    firstSeed,
    durationMs,
    isInterrupted,
  });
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
    refuseMissingFaults(environment, capabilities, faultsOfPlan(plan)),
  );
}

/** Chooses the environment as `run` does, and removes what killed runs have left. @throws UsageError */
async function environmentOf(system: TestedSystem, fixed: FixedOptions, { store, runner }: HuntPlace): Promise<string> {
  const likely = likelyCombinations(system, fixed);
  const { environment, workload, nemesis, nemesisIntervalMs, timeLimitMs } = likely.plan({
    ...likely.draw(0),
    faults: [],
  });
  const timing = { nemesisInterval: `${nemesisIntervalMs}ms`, timeLimit: `${timeLimitMs}ms` };
  const { when: _when, ...ofAll } = fixed;
  const [test] = await prepareTests(system, { ...ofAll, workload, nemesis, ...timing }, { store, say: runner.say });
  return test?.plan.environment ?? environment;
}
