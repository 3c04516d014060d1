/** The experiments of an unfinished explanation stay in the store, and the explained run lists them. So a later command goes on from there. */
import { hash } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';
import * as z from 'zod/mini';
import { orElse, readJson } from '#foundation';
import { hasResults, removeRun } from '#harness/report';
import { type RunFiles, readSimulationRecord, runFiles, storeJson, triesFolder } from '#harness/stored';
import { simulationCost } from '../lab/run-cost.ts';
import { captureIn, rawCapture } from '../replay/replay-messages.ts';
import { type Asked, keyOf } from './experimenter.ts';

/** `runs`: their directories relative to the explained run, by the digest of their question. */
const fileSchema = z.object({ version: z.literal(1), runs: z.record(z.string(), z.string()) });

/** It owns the listed runs. An error in writing the list only loses the chance to go on. */
export class KeptExperiments {
  readonly #files: RunFiles;
  readonly #kind: string;
  readonly #say: (line: string) => void;
  readonly #runs: Map<string, RunFiles>;

  /** Marks the explanation of the violation of this `kind` as unfinished, until `end`. */
  constructor(files: RunFiles, kind: string, say: (line: string) => void) {
    const { runs = {} } = fileSchema.safeParse(orElse(() => readJson(files.experiments), null)).data ?? {};
    const listed = Object.entries(runs).map(([key, path]) => [key, runFiles(resolve(files.directory, path))] as const);
    this.#files = files;
    this.#kind = kind;
    this.#say = say;
    this.#runs = new Map(listed.filter(([, run]) => isExperiment(run)));
    this.#save();
  }

  get count(): number {
    return this.#runs.size;
  }

  /** The cheapest of the runs that have read the most files. Making it again shows which build is here. */
  get sample(): RunFiles | undefined {
    const fileCount = (run: RunFiles): number => Object.keys(readSimulationRecord(run)?.files ?? {}).length;
    const sized = Array.from(this.#runs.values(), (run) => ({ run, files: fileCount(run), cost: simulationCost(run) }));
    return sized.toSorted((one, other) => other.files - one.files || one.cost - other.cost)[0]?.run;
  }

  answerTo(asked: Asked): RunFiles | undefined {
    const run = this.#runs.get(this.#digest(asked));
    return run === undefined || (asked.keepsMessages === true && !existsSync(captureIn(run))) ? undefined : run;
  }

  /** False: the run is not listed, and still belongs to the caller. */
  add(asked: Asked, directory: string): boolean {
    const key = this.#digest(asked);
    const earlier = this.#runs.get(key);
    if (earlier !== undefined && earlier.directory !== directory) this.#remove(earlier);
    this.#runs.set(key, runFiles(directory));
    return this.#save();
  }

  keepOnly(holds: (run: RunFiles) => boolean): void {
    for (const [key, run] of this.#runs) if (!holds(run) && this.#runs.delete(key)) this.#remove(run);
    this.#save();
  }

  /** Removes the list, and its runs apart from the `named` ones. */
  end(named: readonly (string | null)[] = []): void {
    for (const run of this.#runs.values()) if (!named.includes(run.directory)) this.#remove(run);
    orElse(() => rmSync(this.#files.experiments, { force: true }), undefined);
  }

  /** A run with a page is one that an earlier answer has named. */
  #remove(run: RunFiles): void {
    if (existsSync(run.report.html)) rmSync(rawCapture(run), { force: true });
    else removeRun(run.directory, this.#say);
  }

  /** Each command names the system in its own way. */
  #digest(asked: Asked): string {
    const anySystem = { system: undefined };
    return hash('sha256', `${this.#kind} ${keyOf({ ...asked, plan: { ...asked.plan, ...anySystem } })}`);
  }

  #save(): boolean {
    const { directory, experiments } = this.#files;
    const runs = Object.fromEntries(Array.from(this.#runs, ([key, run]) => [key, relative(directory, run.directory)]));
    return orElse(() => {
      storeJson(experiments, { version: 1, runs }, { isExact: true });
      return true;
    }, false);
  }
}

/** Whether the explanation of a run has begun, and something has stopped it. */
export function hasUnfinishedExplanation({ experiments }: RunFiles): boolean {
  return existsSync(experiments);
}

/** The run may have been copied without its experiments, and its list must not lead to other folders. */
function isExperiment(run: RunFiles): boolean {
  const isTry = basename(dirname(dirname(run.directory))) === triesFolder;
  return isTry && orElse(() => hasResults(run) && readSimulationRecord(run) !== null, false);
}
