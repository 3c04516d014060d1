import { basename, dirname } from 'node:path';
import { errorMessage, fileHash, fileTextOrNull, makeFolder, orElse } from '#foundation';
import type { CoverageOption } from '#harness/plan';
import { type RunFiles, storeText } from '#harness/stored';
import { lastAtMost, type NewProgram, type ReachedProgram } from '#simulator';
import { NotCoverable, type ProgramBlocks } from './blocks.ts';
import { cachedBlocks, cachedList } from './cached-blocks.ts';
import type { Change } from './change/change.ts';
import { type CoverageReport, coveredProgram } from './coverage-report.ts';
import { classesHash } from './jvm-classes.ts';
import { jvmLines } from './jvm-lines.ts';
import { lcovText } from './lcov.ts';
import { type Known, knownPrograms, type SavedCoverage, savedCoverage, united } from './saved-coverage.ts';

/** A program that a run has started. A string in place of its blocks says why it has none. */
type Listed = Readonly<{ name: string; blocks: ProgramBlocks | string }>;

export const interpreters: RegExp =
  /^(?:(?:ba|da|a|z|k)?sh|busybox|java|node(?:js)?|deno|bun|python|pypy|ruby|perl|php(?:-fpm)?|lua(?:jit)?|tclsh|beam\.smp|erlexec|epmd|dotnet|mono(?:-sgen)?|ld-[\w-]+\.so)[\d.]*$/;
const withoutProbes =
  'ran no class with probes. They need a HotSpot JVM without -XX:SharedArchiveFile or -XX:AOTCache, and BALLOTPROOF_JVM_PROBES must not be off';
const harmed = 'ran differently with breakpoints; it may check or copy its own code';

/** The code that the runs of a hunt have reached, by program. A new build is another program. */
export class Coverage {
  /** Set it before the first run. Null: there is no baseline. */
  change: Change | null = null;
  /** Of servers, by id. That is the hash of a program that has one. */
  readonly #known: Map<string, Known>;
  /** The blocks of `addToReport`, by id. */
  readonly #onlyReported = new Map<string, Uint8Array>();
  readonly #listed = new Map<string, Listed>();
  readonly #listings = new Map<string, Promise<void>>();
  /** By `NewProgram.file`. */
  readonly #hashes = new Map<string, string>();
  /** The addresses of the blocks that are not reached, and the marks of the change, by id. */
  readonly #open = new Map<string, Int32Array>();

  /** `saved`: results of `save`, from earlier hunts or other workers. */
  constructor(...saved: readonly unknown[]) {
    this.#known = knownPrograms(saved);
  }

  /** For `SimulationOptions.coverage`. The run gets breakpoints only at blocks that no added run has reached, and in changed functions. */
  readonly option: CoverageOption = async (program, abandon) => {
    const id = await this.#idOf(program);
    // A run that is abandoned ends its listing, also for those that wait for it.
    while (!this.#listed.has(id) && !abandon.aborted) {
      const listing =
        this.#listings.get(id) ?? this.#list(id, program, abandon).finally(() => this.#listings.delete(id));
      this.#listings.set(id, listing);
      await listing;
    }
    const { blocks = '' } = this.#listed.get(id) ?? {};
    const isJvm = typeof blocks !== 'string' && blocks.language === 'jvm';
    return {
      id,
      addresses: this.#openAddresses(id),
      ...(isJvm && { sourceFiles: blocks.files.map(({ path }) => path) }),
    };
  };

  /**
   * Takes a run that had `option`. Returns the time in its history at which it reached each block that is new to the hunt, in nanoseconds and
   * in ascending order; a time before the history is negative. The result depends on the runs that were added before, but not on when it began.
   */
  add(files: RunFiles): readonly number[] {
    return this.#mark(files, (_, { reached }) => reached);
  }

  /** Takes a run that must not change what is new to the others. Only the report has its blocks. */
  addToReport(files: RunFiles): void {
    this.#mark(files, (id, { reached }) => {
      const own = this.#onlyReported.get(id) ?? new Uint8Array(reached.length);
      this.#onlyReported.set(id, own);
      return own;
    });
  }

  #mark(files: RunFiles, reachedOf: (id: string, known: Known) => Uint8Array): readonly number[] {
    const fresh: number[] = [];
    for (const { id, isServer, addresses, timesNs } of reachedIn(files)) {
      const listed = this.#listed.get(id);
      if (listed === undefined || !isServer) continue;
      const known = this.#knownOf(id, listed);
      const { blocks } = listed;
      if (typeof blocks === 'string' || known.isHarmed) continue;
      const reached = reachedOf(id, known);
      if (addresses.length > 0) this.#open.delete(id);
      for (const [hit, address] of addresses.entries())
        for (let place = lastAtMost(blocks.addresses, address); blocks.addresses[place] === address; place--) {
          const block = blocks.blockAt[place] ?? 0;
          if (reached[block] === 0) fresh.push(timesNs[hit] ?? 0);
          reached[block] = 1;
        }
    }
    return fresh.toSorted((one, other) => one - other);
  }

  /** Whether a program gets breakpoints. */
  get isInUse(): boolean {
    return [...this.#listed.keys()].some((id) => this.#openAddresses(id).length > 0);
  }

  /** Call it when breakpoints have changed a run. The programs so far get no more, and the report says why. */
  giveUp(): void {
    const withBreakpoints = [...this.#listed].filter(([id]) => this.#openAddresses(id).length > 0);
    for (const [id, listed] of withBreakpoints) this.#known.set(id, { ...this.#knownOf(id, listed), isHarmed: true });
    this.#open.clear();
  }

  /** Adds what another hunt has saved. */
  merge(saved: unknown): void {
    for (const [id, other] of knownPrograms([saved])) this.#known.set(id, united(this.#known.get(id), other));
    this.#open.clear();
  }

  /** Leaves out the earlier builds of the programs that have run. */
  save(): SavedCoverage {
    return savedCoverage(this.#latestBuilds());
  }

  /** The blocks that have run, in all that `save` has. */
  get reachedCount(): number {
    return this.#latestBuilds().reduce((sum, [, { reached }]) => reached.reduce((all, one) => all + one, sum), 0);
  }

  /** Of the servers that runs with `option` have started; null: there were none. Writes the file `lcov` if lines are known. */
  report(lcov: string): CoverageReport | null {
    const programs = [...this.#listed]
      .filter(([id]) => this.#known.has(id))
      .toSorted(([id, one], [otherId, other]) => (`${one.name} ${id}` < `${other.name} ${otherId}` ? -1 : 1))
      .map(([id, listed]) => {
        const { reached: usual, isHarmed } = this.#knownOf(id, listed);
        const more = this.#onlyReported.get(id);
        const reached = more?.map((one, block) => one | (usual[block] ?? 0)) ?? usual;
        return { id, name: listed.name, blocks: isHarmed ? harmed : listed.blocks, reached };
      });
    if (programs.length === 0) return null;
    const text = programs
      .map(({ blocks, reached }) => (typeof blocks === 'string' ? '' : lcovText(blocks, reached)))
      .join('');
    const write = (): string => {
      makeFolder(dirname(lcov));
      storeText(lcov, text);
      return lcov;
    };
    const { change } = this;
    return {
      programs: programs.map(({ name, blocks, reached }) =>
        typeof blocks === 'string' ? { name, obstacle: blocks } : coveredProgram(name, blocks, reached),
      ),
      lcov: text === '' ? null : orElse(write, null), // a full store must not hide a finding
      ...(change && { changes: programs.map(({ id, name, blocks }) => change.report(id, name, blocks)) }),
    };
  }

  #latestBuilds(): readonly (readonly [string, Known])[] {
    const names = new Set(Array.from(this.#listed.values(), ({ name }) => name));
    return [...this.#known].filter(([id, { name }]) => this.#listed.has(id) || !names.has(name));
  }

  async #idOf({ name, path, file, classPath }: NewProgram): Promise<string> {
    if (classPath === undefined && interpreters.test(name)) return name;
    const ofContent = async () => (classPath === undefined ? fileHash(path) : classesHash(classPath, name));
    const hash = this.#hashes.get(file) ?? (await ofContent().catch(() => null)) ?? name;
    this.#hashes.set(file, hash);
    return hash;
  }

  async #list(id: string, program: NewProgram, signal: AbortSignal): Promise<void> {
    const { name, path, classPath } = program;
    const obstacle =
      name === 'java'
        ? withoutProbes
        : interpreters.test(name)
          ? 'is an interpreter or a virtual machine'
          : 'cannot be read';
    const list = (): Promise<ProgramBlocks> =>
      classPath === undefined
        ? cachedBlocks(path, id, signal)
        : cachedList(id, () => jvmLines(classPath, name, signal));
    const blocks = await (id === name ? Promise.resolve(obstacle) : list()).catch((error: unknown) =>
      error instanceof NotCoverable ? error.message : `${obstacle} (${errorMessage(error)})`,
    );
    if (typeof blocks !== 'string') await this.change?.compare(id, program, blocks, signal);
    if (!signal.aborted) this.#listed.set(id, { name: basename(name).replaceAll(/\p{Cc}/gu, '?'), blocks });
  }

  /** Its `reached` has all blocks. */
  #knownOf(id: string, { name, blocks }: Listed): Known {
    const known = this.#known.get(id);
    const count = typeof blocks === 'string' ? 0 : blocks.count;
    if (known !== undefined && known.reached.length >= count) return known;
    const whole = united(known, { name, reached: new Uint8Array(count), isHarmed: false });
    this.#known.set(id, whole);
    return whole;
  }

  #openAddresses(id: string): Int32Array {
    const { blocks = '' } = this.#listed.get(id) ?? {};
    const { reached = [], isHarmed = false } = this.#known.get(id) ?? {};
    if (typeof blocks === 'string' || isHarmed) return new Int32Array();
    const isOpen = (_: number, place: number): boolean => reached[blocks.blockAt[place] ?? 0] !== 1;
    const open = this.#open.get(id) ?? withMarks(blocks.addresses.filter(isOpen), this.change?.marks(id) ?? []);
    this.#open.set(id, open);
    return open;
  }
}

function withMarks(addresses: Int32Array, marks: readonly number[]): Int32Array {
  return marks.length === 0 ? addresses : Int32Array.from([...addresses, ...marks]).sort();
}

/** The programs of a run that had a `CoverageOption`. */
export function reachedIn({ coverage }: RunFiles): readonly ReachedProgram[] {
  return orElse((): readonly ReachedProgram[] => JSON.parse(fileTextOrNull(coverage) ?? '[]'), []);
}
