import { closeSync, openSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorMessage, fileHash, orElse } from '#foundation';
import type { CoverageOption } from '#harness/plan';
import { definitionPlace } from '#harness/stored';
import type { NewProgram, ReachedProgram } from '#simulator';
import { NotCoverable, type ProgramBlocks } from '../blocks.ts';
import { cachedBlocks } from '../cached-blocks.ts';
import { readBuild } from './build.ts';
import type { ProgramChange } from './change-report.ts';
import { type CodeDifference, changedFunctions } from './changed-functions.ts';
import type { ChangedLine, ChangeHit } from './changed-lines.ts';
import { type Guards, guardsBefore, guardsOf, type NearGuard } from './guards.ts';
import { addressesOf, goalsOf, type LineState, lineState } from './line-signs.ts';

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

/** A branch that runs have reached, and at which they have turned away from changed code. `hits`: its times in one run. */
export type ReachedGuard = NearGuard & Readonly<{ hits: readonly Readonly<{ atNs: number }>[] }>;

/** A program of the baseline. It is kept open, because its path leads nowhere once its process has ended. */
type OldProgram = { readonly id: string; readonly name: string; readonly descriptor: number; isServer: boolean };

/** `oldId`: the hash of the baseline's program. `oldGuards`: those of the removed lines in it. */
type Difference = CodeDifference & Readonly<{ oldId: string; guards: Guards; oldGuards: Guards }>;

type Compared = Difference &
  Readonly<{
    /** How many runs have reached each function. */
    runs: Map<string, number>;
    /** The addresses that any run has reached. */
    reached: Set<number>;
    /** Those of each run of the baseline that has watched the removed lines. */
    oldRuns: (readonly number[])[];
  }>;

/** The folders in which each build may have its sources, if they are not where its programs say. */
type SourceFolders = Readonly<Record<'now' | 'old', readonly string[]>>;

const noDifference = { functions: [], lines: [], removed: [], lacks: null, guards: new Map(), oldGuards: new Map() };

/** The functions and lines that differ from the baseline, and the runs of this hunt that have reached them. */
export class Change implements Disposable {
  /** By hash. */
  readonly #old = new Map<string, OldProgram>();
  /** By the id of a tested program. A string says why it was not compared. */
  readonly #compared = new Map<string, Compared | string>();
  /** The names of the compiled functions that have changed code. */
  readonly hosts: Set<string> = new Set();
  /** The source files of both builds that the comparisons have read. */
  readonly sources: Set<string> = new Set();
  readonly #folders: SourceFolders;

  /** `definitions`: those of the baseline and of the tested build. */
  constructor(definitions?: Readonly<{ source: string; tested: string }>) {
    this.#folders = { old: foldersOf(definitions?.source), now: foldersOf(definitions?.tested) };
  }

  /** Give this to one simulation of the baseline, before any of the tested program. It sets no breakpoint. */
  readonly baselineOption: CoverageOption = async ({ name, path, classPath }) => {
    const hash = classPath === undefined ? await fileHash(path).catch(() => null) : null;
    if (hash !== null && !this.#old.has(hash))
      orElse(() => this.#old.set(hash, { id: hash, name, descriptor: openSync(path, 'r'), isServer: false }), null);
    return { id: hash ?? name, addresses: new Int32Array() };
  };

  /** Takes the programs of that simulation. */
  addBaseline(programs: readonly ReachedProgram[]): void {
    for (const [hash, old] of this.#old) old.isServer = programs.some(({ id, isServer }) => id === hash && isServer);
  }

  /** Compares a tested program with its earlier build. `id` is its hash. */
  async compare(id: string, program: NewProgram, blocks: ProgramBlocks, signal: AbortSignal): Promise<void> {
    try {
      const found = this.#old.has(id)
        ? { ...noDifference, oldId: id }
        : await this.#difference(program, blocks, signal);
      this.#compared.set(id, { ...found, runs: new Map(), reached: new Set(), oldRuns: [] });
    } catch (error) {
      this.#compared.set(id, error instanceof NotCoverable ? error.message : `cannot be read (${errorMessage(error)})`);
    }
  }

  /** The names of the functions that only one of the builds has. */
  get unshared(): ReadonlySet<string> {
    return new Set(
      this.#all.flatMap(({ functions, removed }) => [
        ...removed,
        ...functions.flatMap((one) => (one.isNew ? one.name : [])),
      ]),
    );
  }

  /** The addresses that need a breakpoint in the next run. */
  marks(id: string): readonly number[] {
    const compared = this.#compared.get(id);
    if (typeof compared !== 'object') return [];
    const ofFunctions = compared.functions.flatMap((one) => [
      ...one.places.map(({ address }) => address),
      ...one.likelyMarks,
    ]);
    const ofLines = compared.lines.flatMap(({ isRemoved, signs }) => (isRemoved ? [] : addressesOf(signs)));
    return [...new Set([...ofFunctions, ...ofLines, ...openGuards(compared).map(({ address }) => address)])];
  }

  /** The functions beneath which calls to the disk matter: the `hosts`, and those with a guard that tests such a call. */
  get callers(): readonly string[] {
    const guards = this.#all.flatMap((one) => openGuards(one).filter(({ address }) => one.reached.has(address)));
    return [
      ...new Set([...this.hosts, ...guards.flatMap(({ host, failedCalls }) => (failedCalls.length > 0 ? host : []))]),
    ];
  }

  /** Whether the program with this hash was compared with its earlier build. */
  hasCompared(id: string): boolean {
    return typeof this.#compared.get(id) === 'object';
  }

  /** Whether a run of the tested build came near removed lines that the baseline has not run yet. */
  passesRemoval(programs: readonly ReachedProgram[]): boolean {
    return programs.some(({ id, isServer, addresses }) => {
      const compared = this.#compared.get(id);
      if (typeof compared !== 'object' || !isServer) return false;
      const [reached, old] = [new Set(addresses), new Set(compared.oldRuns.flat())];
      const entered = compared.functions.filter(({ marks }) => marks.some((address) => reached.has(address)));
      // Any changed function may have called one that is gone.
      const near = new Set(entered.length === 0 ? [] : [...entered.map(({ name }) => name), ...compared.removed]);
      return compared.lines.some(
        (one) => one.isRemoved && near.has(one.function ?? '') && lineState(one.signs, old) !== 'ran',
      );
    });
  }

  /** Lets a simulation of the baseline note which of the removed lines it runs. */
  readonly removalOption: CoverageOption = async (program) => {
    const id = await idOf(program);
    const addresses = new Set(this.#all.flatMap(({ oldId, oldGuards }) => (oldId === id ? [...oldGuards.keys()] : [])));
    return { id, addresses: Int32Array.from(addresses).sort() };
  };

  /** Takes the programs of such a simulation. */
  addRemovals(programs: readonly ReachedProgram[]): void {
    for (const { id, addresses } of programs)
      for (const { oldId, oldRuns } of this.#all) if (oldId === id) oldRuns.push(addresses);
  }

  /** Sets only the `marks`, and so nothing in a program that was not compared before. */
  readonly marksOption: CoverageOption = async (program) => {
    const id = await idOf(program);
    return { id, addresses: Int32Array.from(this.marks(id)).sort() };
  };

  /** Takes the programs of a run that had breakpoints at the `marks`. */
  add(programs: readonly ReachedProgram[]): readonly ReachedChange[] {
    for (const { id, isServer } of programs) {
      const compared = this.#compared.get(id);
      if (typeof compared === 'object' && isServer)
        for (const host of compared.functions.flatMap(({ hosts }) => hosts)) this.hosts.add(host);
    }
    return this.addToReport(programs);
  }

  /** Like `add`, for a run that must not steer later ones. */
  addToReport(programs: readonly ReachedProgram[]): readonly ReachedChange[] {
    return programs.flatMap(({ id, isServer, addresses, timesNs }) => {
      const compared = this.#compared.get(id);
      if (typeof compared !== 'object' || !isServer) return [];
      const timeAt = new Map(addresses.map((address, hit) => [address, timesNs[hit] ?? 0]));
      for (const address of addresses) compared.reached.add(address);
      const missed = new Set(
        compared.lines.flatMap(({ file, line, isRemoved, signs }) =>
          !isRemoved && lineState(signs, timeAt) === 'untested' ? `${file}:${line}` : [],
        ),
      );
      return compared.functions.flatMap(({ name, marks, hosts, places }) => {
        const [atNs] = marks.flatMap((address) => timeAt.get(address) ?? []).toSorted((one, other) => one - other);
        if (atNs === undefined) return [];
        compared.runs.set(name, (compared.runs.get(name) ?? 0) + 1);
        const changed = places.filter(({ is }) => is !== 'function');
        const lines = [...Map.groupBy(changed, ({ file, line }) => `${file}:${line}`).values()].flatMap((all) => {
          const times = all.flatMap(({ address }) => timeAt.get(address) ?? []);
          const { file, line, is } = all[0] ?? {};
          return file && line && times.length > 0 && !missed.has(`${file}:${line}`)
            ? { file, line, isRemoval: is !== 'changed', atNs: Math.min(...times) }
            : [];
        });
        return { name, atNs, hosts, hasLines: changed.length > 0, lines };
      });
    });
  }

  /** Lets a simulation note each time that a node runs changed code, from a time of the history on. */
  watching(node: string, fromNs: number): CoverageOption {
    return async (program) => {
      const id = await idOf(program);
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

  /** The nearest reached guards of all changed code that has never run. Call it after `add`, with the samples of that run. */
  guardsIn(programs: readonly ReachedProgram[]): readonly ReachedGuard[] {
    return [...this.#compared].flatMap(([id, compared]) => {
      if (typeof compared !== 'object') return [];
      const { addresses = [], timesNs = [] } = programs.find((one) => one.id === id) ?? {};
      const hits = Map.groupBy(timesNs, (_, hit) => addresses[hit]);
      return openGuards(compared)
        .filter(({ address }) => compared.reached.has(address))
        .map((guard) => ({ ...guard, hits: (hits.get(guard.address) ?? []).map((atNs) => ({ atNs })) }));
    });
  }

  /** A string in place of `blocks` says why the program has no coverage. */
  report(id: string, name: string, blocks: ProgramBlocks | string): ProgramChange {
    if (typeof blocks === 'string') return { name, obstacle: blocks };
    const compared = this.#compared.get(id) ?? 'was not compared';
    if (typeof compared === 'string') return { name, obstacle: compared };
    const { removed, lacks, reached, oldRuns } = compared;
    const functions = compared.functions.map((one) => {
      const runs = compared.runs.get(one.name) ?? 0;
      const state = runs > 0 ? 'ran' : one.likelyMarks.some((address) => reached.has(address)) ? 'unknown' : 'untested';
      return { name: one.name, isNew: one.isNew, state, runs } as const;
    });
    const old = new Set(oldRuns.flat());
    const stateOf = ({ signs, isRemoved, function: owner }: ChangedLine): LineState => {
      if (!isRemoved) return lineState(signs, reached);
      if (oldRuns.length > 0) return lineState(signs, old);
      return functions.some((one) => one.name === owner && one.state === 'untested') ? 'untested' : 'unknown';
    };
    const lines = compared.lines.map((one) => {
      const { signs, ...line } = one;
      const [guards, ran] =
        one.isRemoved && oldRuns.length > 0 ? [compared.oldGuards, old] : [compared.guards, reached];
      const entries = compared.functions.find((owner) => owner.name === one.function)?.marks ?? [];
      const goals = one.isRemoved && oldRuns.length === 0 ? entries : goalsOf(signs, ran);
      const last = guardsBefore(guards, goals, ran).filter(({ address }) => ran.has(address));
      return {
        ...line,
        state: stateOf(one),
        mayHandleError: last.some(({ failedCalls }) => failedCalls.length > 0),
        // The baseline has other line numbers.
        ...(ran === reached && last.length > 0 && { guards: last.flatMap(({ position }) => position ?? []) }),
      };
    });
    return {
      name,
      isSameFile: this.#old.has(id),
      functions,
      lines,
      baselineRuns: oldRuns.length,
      removed,
      lacks,
      leftOut: blocks.uncompared ?? [],
    };
  }

  [Symbol.dispose](): void {
    for (const { descriptor } of this.#old.values()) closeSync(descriptor);
    this.#old.clear();
  }

  get #all(): readonly Compared[] {
    return [...this.#compared.values()].filter((one) => typeof one === 'object');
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
  async #difference({ name, path }: NewProgram, blocks: ProgramBlocks, signal: AbortSignal): Promise<Difference> {
    const { language } = blocks;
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
      const now = await readBuild(pathOf(descriptor), { blocks, folders: this.#folders.now }, signal);
      const before = await cachedBlocks(pathOf(old.descriptor), old.id, signal)
        .then((listed) => readBuild(pathOf(old.descriptor), { blocks: listed, folders: this.#folders.old }, signal))
        .catch((error: unknown) => {
          throw error instanceof NotCoverable ? new NotCoverable(`has a baseline that ${error.message}`) : error;
        });
      const found = await changedFunctions(before, now);
      for (const source of [...before.texts.paths, ...now.texts.paths]) this.sources.add(source);
      const ofLines = (isOld: boolean): readonly number[] =>
        found.lines.flatMap(({ isRemoved, signs }) => (isRemoved === isOld ? addressesOf(signs) : []));
      const ofPlaces = found.functions.flatMap(({ places }) => places.map(({ address }) => address));
      const guards = await guardsOf(now, [...ofLines(false), ...ofPlaces]);
      return { ...found, oldId: old.id, guards, oldGuards: await guardsOf(before, ofLines(true)) };
    } finally {
      closeSync(descriptor);
    }
  }
}

/** The guards of the changed lines, of the lines after removed ones, and of the changed functions that have never run. */
function openGuards({ guards, lines, functions, reached }: Compared): readonly NearGuard[] {
  const ofPlaces = functions.flatMap(({ places }) =>
    [...Map.groupBy(places, ({ is, line }) => `${is} ${line}`).values()].flatMap((all) =>
      all.some(({ is, address }) => is === 'changed' || reached.has(address)) ? [] : all.map(({ address }) => address),
    ),
  );
  const ofLines = lines.flatMap(({ isRemoved, signs }) => (isRemoved ? [] : goalsOf(signs, reached)));
  return guardsBefore(guards, [...ofLines, ...ofPlaces], reached);
}

function pathOf(descriptor: number): string {
  return `/proc/${process.pid}/fd/${descriptor}`;
}

async function idOf({ name, path, classPath }: NewProgram): Promise<string> {
  return (classPath === undefined ? await fileHash(path).catch(() => null) : null) ?? name;
}

function foldersOf(source: string | undefined): readonly string[] {
  const place = source === undefined ? null : definitionPlace(source);
  return place === null ? [] : [...new Set([dirname(join(place.project, place.definition)), place.project])];
}
