import { type Change, reachedIn } from '../../coverage/index.ts';
import type { Laboratory } from '../../lab/laboratory.ts';
import type { Attempt } from '../../lab/search.ts';
import type { RunPlan } from '../../plan/run-plan.ts';
import { simulatedWith } from '../../plan/tested-system.ts';
import { programsOf } from '../../run/kept-programs.ts';
import { type RunFiles, runFiles } from '../../run/run-store.ts';
import { readSimulationRecord } from '../../run/simulation-record.ts';
import { readPlan } from '../../run/stored-run.ts';
import type { BaselineSystem } from '../../triage/baseline.ts';
import { changedFiles } from './changed-files.ts';

type ChangeWatchParts = Readonly<{
  change: Change;
  baseline: BaselineSystem;
  lab: Laboratory;
  timeLimitMs: number | null;
}>;

/** Of the runs that pass removed lines, the baseline repeats those with these numbers. Runs that follow each other are often alike. */
const repeated = [1, 2, 4, 8, 16];
/** Those repeats get this share of the time at most. */
const removalsShare = 0.08;

/** Follows the parts of a change that the tested program cannot show: other files that differ, and lines that were removed. */
export class ChangeWatch {
  readonly #parts: ChangeWatchParts;
  readonly #seen = new Set<string>();
  readonly #files: string[] = [];
  #passingRuns = 0;
  #spentMs = 0;

  constructor(parts: ChangeWatchParts) {
    this.#parts = parts;
  }

  get report(): Readonly<{ changedFiles: readonly string[] }> {
    return { changedFiles: this.#files.toSorted() };
  }

  /** Takes a run of the tested build, while its files are there. */
  async add({ directory, verdict, tookMs }: Attempt): Promise<void> {
    if (directory === null) return;
    const { change, baseline } = this.#parts;
    const files = runFiles(directory);
    const read = programsOf(readSimulationRecord(files) ?? { files: {} }).filter(
      ([path, digest]) => !this.#seen.has(path) && !change.hasCompared(digest),
    );
    for (const [path] of read) this.#seen.add(path);
    this.#files.push(...(await changedFiles(read, baseline)));
    if (verdict === 'valid') await this.#askBaseline(files, tookMs);
  }

  async #askBaseline(files: RunFiles, tookMs: number): Promise<void> {
    const { change, lab, timeLimitMs, baseline } = this.#parts;
    const hasTime = timeLimitMs === null || this.#spentMs + tookMs <= timeLimitMs * removalsShare;
    if (!hasTime || !change.passesRemoval(reachedIn(files)) || !repeated.includes(++this.#passingRuns)) return;
    const open = async (plan: RunPlan) => simulatedWith(await baseline.open(plan), { coverage: change.removalOption });
    const made = await lab.run(readPlan(files), open, { hasPages: false });
    if (made === null) return;
    this.#spentMs += made.attempt.tookMs;
    if (made.judged !== null) change.addRemovals(reachedIn(made.judged.files));
    lab.settle(made.attempt.directory, false);
  }
}
