import { fileURLToPath } from 'node:url';
import { Piscina } from 'piscina';
import { expect } from 'vitest';
import { mutants } from '#cluster-node';
import type { Conviction, convictMutant, SeedRange, SeedRangeResult, tortureSeeds } from './torture-worker.ts';

const seedsPerTask = 20;
const mutantSeedsMax = 2_000;

type TortureTasks = { tortureSeeds: typeof tortureSeeds; convictMutant: typeof convictMutant };

/** Threads that run simulated clusters. */
export class TortureThreads implements AsyncDisposable {
  readonly #pool = new Piscina({ filename: fileURLToPath(new URL('./torture-worker.ts', import.meta.url)) });
  readonly #signal: AbortSignal;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** Splits a range of seeds into parts and runs them. The results are in seed order. */
  torture(range: SeedRange): Promise<readonly SeedRangeResult[]> {
    const parts: SeedRange[] = [];
    for (let from = range.from; from <= range.through; from += seedsPerTask) {
      parts.push({ ...range, from, through: Math.min(range.through, from + seedsPerTask - 1) });
    }
    return Promise.all(parts.map((part): Promise<SeedRangeResult> => this.#run('tortureSeeds', part)));
  }

  /** The first seed that catches a mutant; null: none does. */
  convict(mutant: string): Promise<Conviction> {
    return this.#run('convictMutant', { name: mutant, seedsMax: mutantSeedsMax });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#pool.destroy();
  }

  #run<Result>(name: keyof TortureTasks, task: Parameters<TortureTasks[typeof name]>[0]): Promise<Result> {
    return this.#pool.run(task, { name, signal: this.#signal });
  }
}

/** Checks that every mutant in these rows of docs/paxos/protocol-bugs.md is caught. */
export async function expectConvictions(threads: TortureThreads, rows: readonly number[]): Promise<void> {
  const wanted = [...mutants.values()].filter(({ number }) => rows.includes(number));
  expect.soft(new Set(wanted.map(({ number }) => number)), 'rows with a mutant').toEqual(new Set(rows));
  const convictions = await Promise.all(wanted.map(({ name }) => threads.convict(name)));
  for (const [index, { number, name }] of wanted.entries()) {
    expect.soft(convictions[index], `bug ${number}, ${name}, is convicted`).not.toBeNull();
  }
}
