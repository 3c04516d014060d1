import { counted, errorLine, OperatingError, UsageError } from '#foundation';
import {
  type CommitSearch,
  newSearch,
  shortCommit,
  type Trial,
  type TrialResult,
  withEnd,
  withResult,
  withRetries,
  withTest,
} from '../commit-search.ts';
import { controlledStep } from '../controlled-step.ts';
import { nextStep } from '../next-step.ts';
import { historyOf, type Repository, shallowRemedy, wholeHash } from './repository.ts';
import { broken, noResult, runBuild, runTrial } from './run-trial.ts';
import { type OriginOf, type SearchedTest, searchedTest } from './searched-test.ts';
import { WorkTree } from './work-tree.ts';

export type CommitSearchRequest = Readonly<{
  testPath: string;
  /** A commit on which the bug has shown, by any name that Git knows. */
  bad: string;
  /** Others that take its place if Git no longer has it, as after a forced push (default: none). */
  successors?: readonly string[];
  /** A commit that is said to lack it. That only guides the search (default: as in `state`). */
  good?: string | undefined;
  /** What an earlier call has returned; null: there was none. */
  state: CommitSearch | null;
  /** The time of `performance.now()` at which the runs end. Their nodes are removed after it. */
  deadline: number;
  /** Ends the runs within two seconds. */
  signal: AbortSignal;
  /** `programOrigin` of #systems. */
  originOf: OriginOf;
  /** Gets the state after each trial, with a line about that trial. */
  onProgress?: (state: CommitSearch, line: string) => void;
}>;

/** Nothing can be built and run in less time. */
const leftMinMs = 1000;
const timerMaxMs = 2 ** 31 - 1;

/**
 * Searches the commit that brought the bug of a test file, until the search ends or its time does. It throws no operating error: a
 * definition that cannot be searched, a shallow clone and trouble of the machine are the `obstacle` of the state.
 */
export async function searchCommit(request: CommitSearchRequest): Promise<CommitSearch> {
  const { testPath, originOf, onProgress } = request;
  let search: CommitSearch = { ...(request.state ?? newSearch(request.bad)), end: null, obstacle: null };
  const earlier = search.tallies;
  try {
    const test = await searchedTest(testPath, originOf);
    const { repository, recorded } = test;
    const bad = await firstKnown(repository, request);
    const good =
      request.good === undefined
        ? bad === search.bad && search.good !== null
          ? await wholeHash(repository, search.good).catch(() => null)
          : null
        : await wholeHash(repository, request.good);
    const history = await historyOf(repository, bad, good);
    search = { ...withTest(search, test.hash), bad, good };
    const refuseBoundary = (commit: string): void => {
      if (!repository.boundary.includes(commit)) return;
      throw new UsageError(
        `the clone is shallow, and lacks the commits before ${shortCommit(commit)}. ${shallowRemedy}`,
      );
    };
    refuseBoundary(bad);
    await using bench = new Bench(test, request);
    for (;;) {
      const step = (test.calmTextFor === null ? nextStep : controlledStep)(history, search, recorded);
      if ('end' in step) {
        const again = withRetries(search, step.end, earlier);
        if (again !== null) {
          search = again;
          continue;
        }
        refuseBoundary(step.end.commit);
        return withEnd(search, step.end);
      }
      const record = (trial: Trial, result: TrialResult): void => {
        search = withResult(search, trial, result);
        onProgress?.(
          search,
          `${shortCommit(trial.commit)} ${history.get(trial.commit)?.subject}${trial.isCalm === true ? ', without the steps' : ''}: ${resultText(result)}`,
        );
      };
      let { trial } = step;
      const result = await bench.run(trial);
      if (result === null) return search;
      // If the bad commit does not run either, the machine or the definition is at fault.
      if (result.spoiled?.isBroken === true && !bench.hasWorked) {
        const control = { commit: bad, seed: search.nextSeed, runs: 1 };
        const ofBad = trial.commit === bad ? result : await bench.run(control);
        if (ofBad === null) return search;
        if (ofBad.spoiled?.isBroken === true) throw cannotRun(bad, ofBad.spoiled, test);
        record(control, ofBad);
        if (trial.seed === control.seed) trial = { ...trial, seed: search.nextSeed };
      }
      record(trial, result);
    }
  } catch (error) {
    if (!(error instanceof OperatingError)) throw error;
    return { ...search, obstacle: errorLine(error) };
  }
}

/** @throws UsageError about `bad` if Git has none of them */
async function firstKnown(repository: Repository, { bad, successors = [] }: CommitSearchRequest): Promise<string> {
  for (const name of [bad, ...successors]) {
    const hash = await wholeHash(repository, name).catch(() => null);
    if (hash !== null) return hash;
  }
  return wholeHash(repository, bad);
}

/** Builds commits and runs trials on them, within the time of one call. */
class Bench implements AsyncDisposable {
  /** Whether nodes have started in this call. */
  hasWorked = false;
  readonly #test: SearchedTest;
  readonly #limits: Pick<CommitSearchRequest, 'deadline' | 'signal'>;
  /** Node forgets a timeout that only a combined signal refers to. */
  readonly #timeout: AbortSignal;
  /** It aborts at the deadline too. */
  readonly #ending: AbortSignal;
  #tree: WorkTree | null = null;
  #built: string | null = null;
  /** The shortest time for one run so far. */
  #runMs = Infinity;

  constructor(test: SearchedTest, limits: Pick<CommitSearchRequest, 'deadline' | 'signal'>) {
    this.#test = test;
    this.#limits = limits;
    const leftMs = Math.min(Math.max(0, Math.ceil(limits.deadline - performance.now())), timerMaxMs);
    this.#timeout = AbortSignal.timeout(leftMs);
    this.#ending = AbortSignal.any([limits.signal, this.#timeout]);
  }

  /** Null: the time has ended before a result. */
  async run(trial: Trial): Promise<TrialResult | null> {
    const { build, buildsImage } = this.#test;
    const { deadline, signal } = this.#limits;
    const limits = () => ({ signal, leftMs: Math.max(1, deadline - performance.now()), usesImage: buildsImage });
    const isOver = (): boolean =>
      signal.aborted || limits().leftMs < Math.max(leftMinMs, this.hasWorked ? this.#runMs : 0);
    if (isOver()) return null;
    this.#tree ??= new WorkTree(this.#test, this.#ending);
    const tree = this.#tree;
    if (this.#built !== trial.commit) {
      this.#built = null;
      await tree.images.note();
      if (buildsImage) await tree.images.retireGiven();
      try {
        if (!tree.isCreated) await tree.create();
        await tree.checkOut(trial.commit);
      } catch (error) {
        if (this.#ending.aborted) return null;
        if (error instanceof UsageError && tree.isCreated) return broken(error.message, tree, { isCheckedOut: false });
        throw error;
      }
      const unbuilt = build === null ? null : await runBuild(build, tree, { ...limits(), commit: trial.commit });
      if (unbuilt !== null) return unbuilt === noResult ? null : unbuilt;
      this.#built = trial.commit;
    }
    if (isOver()) return null;
    const startMs = performance.now();
    const result = await runTrial(trial, tree, limits());
    if (result.spoiled === null && !result.hasFailed && result.passed === 0) return null;
    if (result.spoiled?.isBroken !== true) {
      this.hasWorked = true;
      this.#runMs = Math.min(this.#runMs, (performance.now() - startMs) / Math.max(1, result.seeds));
    }
    return result;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#tree?.[Symbol.asyncDispose]();
  }
}

function cannotRun(
  bad: string,
  { why, hasAllFiles }: NonNullable<TrialResult['spoiled']>,
  { build }: SearchedTest,
): UsageError {
  const remedy =
    build === null && hasAllFiles === true
      ? ' If it needs files that are not in Git, add the command that builds them as "build".'
      : '';
  return new UsageError(`a fresh checkout of ${shortCommit(bad)} does not run: ${why.replace(/\.?$/, '.')}${remedy}`);
}

function resultText({ passed, hasFailed, spoiled }: TrialResult): string {
  const passes = passed === 0 ? [] : [`${counted(passed, 'run')} passed`];
  const last = hasFailed ? ['1 run failed'] : spoiled === null ? [] : [`skipped: ${spoiled.why}`];
  return [...passes, ...last].join(', and ');
}
