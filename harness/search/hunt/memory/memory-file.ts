import { renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileTextOrNull, jsonOrNull, makeFolder, orElse } from '#foundation';
import { mergedCoverage } from '#harness/coverage';
import { storeText } from '#harness/stored';
import type { RunStatistics } from '../runs/run-statistics.ts';
import { HuntMemory } from './hunt-memory.ts';

const saveEveryMs = 30_000;

/** Keeps the memory of a system's hunts in a folder. Hunts may run at the same time, so each adds only its own statistics to what the file has. */
export class MemoryFile implements Disposable {
  readonly path: string;
  /** Where the hunts write their coverage. */
  readonly lcov: string;
  readonly #memory: HuntMemory;
  readonly #unsaved: RunStatistics[] = [];
  #savedMs = performance.now();

  constructor(folder: string, system: string, memory: HuntMemory) {
    const base = join(folder, system.replaceAll(/[^\w.-]/g, '-'));
    this.path = `${base}.json`;
    this.lcov = `${base}.lcov`;
    this.#memory = memory;
  }

  /** Gives the memory what earlier hunts have left. */
  load(): 'loaded' | 'missing' | 'unreadable' {
    const text = fileTextOrNull(this.path);
    if (text === null) return 'missing';
    return this.#memory.adopt(jsonOrNull(text)) ? 'loaded' : 'unreadable';
  }

  /** Teaches the memory, and the file a little later. */
  learn(statistics: RunStatistics): void {
    this.#memory.learn(statistics);
    this.#unsaved.push(statistics);
    if (performance.now() - this.#savedMs >= saveEveryMs) this.#save();
  }

  [Symbol.dispose](): void {
    if (this.#unsaved.length > 0) this.#save();
  }

  #save(): void {
    const all = new HuntMemory();
    all.adopt(jsonOrNull(fileTextOrNull(this.path) ?? ''));
    for (const statistics of this.#unsaved) all.learn(statistics);
    const saved = all.save();
    const own = this.#memory.coverage.save();
    // The coverage of earlier builds is of no use any more.
    const names = Object.values(own.programs).map(({ name }) => name);
    const others = Object.entries(saved.coverage.programs).filter(
      ([hash, { name }]) => hash in own.programs || !names.includes(name),
    );
    const coverage = mergedCoverage(own, { ...saved.coverage, programs: Object.fromEntries(others) });
    const draft = `${this.path}.${process.pid}`;
    this.#savedMs = performance.now();
    try {
      makeFolder(dirname(this.path));
      storeText(draft, JSON.stringify({ ...saved, coverage }), { isExact: true });
      renameSync(draft, this.path);
      this.#unsaved.length = 0;
    } catch {
      // A full store must not hide a finding. The next run reports it.
      orElse(() => rmSync(draft, { force: true }), undefined);
    }
  }
}
