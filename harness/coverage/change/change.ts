import { closeSync, openSync } from 'node:fs';
import { errorMessage, fileHash, orElse } from '#foundation';
import type { NewProgram, ReachedProgram } from '#simulator';
import type { CoverageOption } from '../../plan/tested-system.ts';
import { NotCoverable, type ProgramBlocks } from '../blocks.ts';
import { readBuild } from './build.ts';
import type { ProgramChange } from './change-report.ts';
import { type CodeDifference, changedFunctions } from './changed-functions.ts';
import type { ChangeHit } from './last-change.ts';

/** A changed function that a run has reached. */
export type ReachedChange = Readonly<{
  name: string;
  /** The first time, in the history of the run. */
  atNs: number;
  /** The compiled functions that have its code. Places have these names. */
  hosts: readonly string[];
  /** Whether its changed lines are known. */
  hasLines: boolean;
  /** Those that the run has reached, each with its first time. `isRemoval`: code before this line was removed. */
  lines: readonly Readonly<{ file: string; line: number; isRemoval: boolean; atNs: number }>[];
}>;

/** A program of the baseline. It is kept open, because its path leads nowhere once its process has ended. */
type OldProgram = { readonly name: string; readonly descriptor: number; isServer: boolean };

/** `runs`: how many have reached each function. `likely`: the functions of which a likely copy has run. */
type Compared = CodeDifference & Readonly<{ runs: Map<string, number>; likely: Set<string> }>;

const noDifference: CodeDifference = { functions: [], removed: [], lacks: null };

/** The functions that differ from the baseline, and the runs of this hunt that have reached them. */
export class Change implements Disposable {
  /** By hash. */
  readonly #old = new Map<string, OldProgram>();
  /** By the id of a tested program. A string says why it was not compared. */
  readonly #compared = new Map<string, Compared | string>();
  /** The names of the compiled functions that have changed code. */
  readonly hosts: Set<string> = new Set();
  /** The source files of both builds that the comparisons have read. */
  readonly sources: Set<string> = new Set();

  /** Give this to one simulation of the baseline, before any of the tested program. It sets no breakpoint. */
  readonly baselineOption: CoverageOption = async ({ name, path, classPath }) => {
    const hash = classPath === undefined ? await fileHash(path).catch(() => null) : null;
    if (hash !== null && !this.#old.has(hash))
      orElse(() => this.#old.set(hash, { name, descriptor: openSync(path, 'r'), isServer: false }), null);
    return { id: hash ?? name, addresses: new Int32Array() };
  };

  /** Takes the programs of that simulation. */
  addBaseline(programs: readonly ReachedProgram[]): void {
    for (const [hash, old] of this.#old) old.isServer = programs.some(({ id, isServer }) => id === hash && isServer);
  }

  /** Compares a tested program with its earlier build. `id` is its hash. */
  async compare(id: string, program: NewProgram, blocks: ProgramBlocks, signal: AbortSignal): Promise<void> {
    try {
      const found = this.#old.has(id) ? noDifference : await this.#difference(program, blocks, signal);
      this.#compared.set(id, { ...found, runs: new Map(), likely: new Set() });
    } catch (error) {
      this.#compared.set(id, error instanceof NotCoverable ? error.message : `cannot be read (${errorMessage(error)})`);
    }
  }

  /** The names of the functions that only one of the builds has. */
  get unshared(): ReadonlySet<string> {
    const all = [...this.#compared.values()].filter((one) => typeof one === 'object');
    return new Set(
      all.flatMap(({ functions, removed }) => [...removed, ...functions.flatMap((one) => (one.isNew ? one.name : []))]),
    );
  }

  /** The addresses that need a breakpoint in every run. */
  marks(id: string): readonly number[] {
    const compared = this.#compared.get(id);
    return typeof compared === 'object'
      ? compared.functions.flatMap((one) => [...one.places.map(({ address }) => address), ...one.likelyMarks])
      : [];
  }

  /** Takes the programs of a run that had those breakpoints. */
  add(programs: readonly ReachedProgram[]): readonly ReachedChange[] {
    return programs.flatMap(({ id, isServer, addresses, timesNs }) => {
      const compared = this.#compared.get(id);
      if (typeof compared !== 'object' || !isServer) return [];
      const timeAt = new Map(addresses.map((address, hit) => [address, timesNs[hit] ?? 0]));
      return compared.functions.flatMap(({ name, marks, likelyMarks, hosts, places }) => {
        for (const host of hosts) this.hosts.add(host);
        if (likelyMarks.some((address) => timeAt.has(address))) compared.likely.add(name);
        const [atNs] = marks.flatMap((address) => timeAt.get(address) ?? []).toSorted((one, other) => one - other);
        if (atNs === undefined) return [];
        compared.runs.set(name, (compared.runs.get(name) ?? 0) + 1);
        const changed = places.filter(({ is }) => is !== 'function');
        const lines = [...Map.groupBy(changed, ({ file, line }) => `${file}:${line}`).values()].flatMap((all) => {
          const times = all.flatMap(({ address }) => timeAt.get(address) ?? []);
          const { file, line, is } = all[0] ?? {};
          return file && line && times.length > 0
            ? { file, line, isRemoval: is !== 'changed', atNs: Math.min(...times) }
            : [];
        });
        return { name, atNs, hosts, hasLines: changed.length > 0, lines };
      });
    });
  }

  /** Lets a simulation note each time that a node runs changed code, from a time of the history on. */
  watching(node: string, fromNs: number): CoverageOption {
    return async ({ name, path, classPath }) => {
      const id = (classPath === undefined ? await fileHash(path).catch(() => null) : null) ?? name;
      return { id, addresses: Int32Array.from(this.#places(id).keys()).sort(), repeats: { node, fromNs } };
    };
  }

  /** Takes the programs of such a simulation. Null: none of them has changed functions that are known. */
  hitsIn(programs: readonly ReachedProgram[]): readonly ChangeHit[] | null {
    const known = programs.map((program) => ({ ...program, places: this.#places(program.id) }));
    if (known.every(({ places }) => places.size === 0)) return null;
    return known
      .flatMap(({ addresses, timesNs, places }) =>
        addresses.flatMap((address, hit) => {
          const place = places.get(address);
          return place === undefined ? [] : { ...place, atNs: timesNs[hit] ?? 0 };
        }),
      )
      .toSorted((one, other) => one.atNs - other.atNs);
  }

  /** A string in place of `blocks` says why the program has no coverage. */
  report(id: string, name: string, blocks: ProgramBlocks | string): ProgramChange {
    if (typeof blocks === 'string') return { name, obstacle: blocks };
    const compared = this.#compared.get(id) ?? 'was not compared';
    if (typeof compared === 'string') return { name, obstacle: compared };
    const { removed, lacks, likely } = compared;
    const functions = compared.functions.map((one) => {
      const runs = compared.runs.get(one.name) ?? 0;
      const state = runs > 0 ? 'ran' : likely.has(one.name) ? 'unknown' : 'untested';
      return { name: one.name, isNew: one.isNew, state, runs } as const;
    });
    const leftOut = blocks.leftOut.filter((phrase) => /^\d+ shared librar|^its code in C/.test(phrase));
    return { name, isSameFile: this.#old.has(id), functions, removed, lacks, leftOut };
  }

  [Symbol.dispose](): void {
    for (const { descriptor } of this.#old.values()) closeSync(descriptor);
    this.#old.clear();
  }

  /** By address. Inlined code belongs to several functions, and a changed line says most. */
  #places(id: string): ReadonlyMap<number, Omit<ChangeHit, 'atNs'>> {
    const compared = this.#compared.get(id);
    const all = (typeof compared === 'object' ? compared.functions : []).flatMap(({ name, places }) => {
      const hasLines = places.some(({ is }) => is !== 'function');
      return places.map(({ address, ...place }) => [address, { ...place, name, hasLines }] as const);
    });
    const rank = ['function', 'after-removal', 'changed'];
    return new Map(all.toSorted(([, one], [, other]) => rank.indexOf(one.is) - rank.indexOf(other.is)));
  }

  /** @throws NotCoverable; the reason of `signal` */
  async #difference(
    { name, path }: NewProgram,
    { language }: ProgramBlocks,
    signal: AbortSignal,
  ): Promise<CodeDifference> {
    if (language !== 'c' && language !== 'go') throw new NotCoverable('is not written in C, C++ or Go');
    if (process.arch !== 'x64') throw new NotCoverable('is not built for x86-64');
    const all = [...this.#old.values()];
    const named = all.filter((one) => one.name === name);
    const [old] =
      [named, named.filter(({ isServer }) => isServer), all.filter(({ isServer }) => isServer)].find(
        ({ length }) => length === 1,
      ) ?? [];
    if (old === undefined) throw new NotCoverable('has no program of the same name in the baseline');
    const descriptor = openSync(path, 'r');
    try {
      const now = await readBuild(pathOf(descriptor), signal);
      const before = await readBuild(pathOf(old.descriptor), signal).catch((error: unknown) => {
        throw error instanceof NotCoverable ? new NotCoverable(`has a baseline that ${error.message}`) : error;
      });
      const found = await changedFunctions(before, now);
      for (const source of [...before.texts.paths, ...now.texts.paths]) this.sources.add(source);
      return found;
    } finally {
      closeSync(descriptor);
    }
  }
}

function pathOf(descriptor: number): string {
  return `/proc/${process.pid}/fd/${descriptor}`;
}
