import type { Process } from './process.ts';

/** A program that a process has started. `folder`: the working directory. `words`: its arguments. */
export type StartedProgram = Readonly<{ program: string; folder: string; words: readonly string[] }>;

/** The copies that a process forks share it. `by`: the one that has started it. `files`: the inputs that it has read. */
export type Launch = StartedProgram & Readonly<{ by: Launch | null; life: number; files: Set<string> }>;

/** Tells the servers of a node from the programs that only start them, such as `npm`. */
export class Launches {
  readonly #all: Launch[] = [];
  readonly #listening = new Set<Launch>();
  #life = 0;

  beginLife(): void {
    this.#life += 1;
  }

  noteStart(process: Process, program: StartedProgram): void {
    process.launch = process.isBeside ? null : { ...program, by: process.launch, life: this.#life, files: new Set() };
    if (process.launch !== null) this.#all.push(process.launch);
  }

  noteServer({ launch }: Process): void {
    if (launch !== null) this.#listening.add(launch);
  }

  /** Those of the first life that had any. */
  get firstServers(): readonly StartedProgram[] {
    const servers = this.#servers;
    const first = servers
      .filter(({ life }) => life === servers[0]?.life)
      .map(({ program, folder, words }) => ({ program, folder, words }));
    return [...new Map(first.map((one) => [JSON.stringify(one), one])).values()];
  }

  /** The inputs of the servers, and of all programs except their launchers. */
  get files(): Readonly<Record<'ofServers' | 'withHelpers', readonly string[]>> {
    const servers = this.#servers;
    const launchers = new Set<Launch>();
    for (const server of servers) for (let { by } = server; by !== null; by = by.by) launchers.add(by);
    const filesOf = (some: readonly Launch[]): readonly string[] => some.flatMap(({ files }) => [...files]);
    return { ofServers: filesOf(servers), withHelpers: filesOf(this.#all.filter((one) => !launchers.has(one))) };
  }

  /** A node without a port does its work in the programs that start no other. */
  get #servers(): readonly Launch[] {
    if (this.#listening.size > 0) return [...this.#listening];
    const starters = new Set(this.#all.map(({ by }) => by));
    return this.#all.filter((one) => !starters.has(one));
  }
}
