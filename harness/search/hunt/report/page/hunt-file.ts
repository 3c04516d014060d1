/** `hunt.json` is the record of a hunt. It has each failure before that is announced, and says whether the hunt has given its answer. */

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { claimFolder, fileTextOrNull, jsonOrNull, orElse, ReservedRoom } from '#foundation';
import { storeEssential } from '#harness/stored';
import { upgradeHunt } from '#upgrade';
import { needsAttention } from '../finding-parts.ts';
import type { HuntedSystem, Inherited } from '../hunt-report.ts';
import { huntSummary } from '../hunt-text.ts';
import type { WatchedHunt } from './hunt-watch.ts';

/** `isOfNight`: its night reports its findings. `continuedBy`: the folder of the hunt that has reported them (default: none has). */
export type Unfinished = Readonly<{ system: string; isOfNight: boolean; continuedBy?: string | null }>;

/** `unfinished` is absent once the hunt has given its answer. Its `store` is where the results folder was at that time. */
type StoredHunt = HuntedSystem & Readonly<{ unfinished?: Unfinished & Readonly<{ store?: string }> }>;

/** The record of a running hunt. It also owns the records of the killed hunts of its system, until it has reported their findings. */
export class HuntFile implements Disposable {
  readonly #directory: string | null;
  readonly #unfinished: Unfinished;
  readonly #resources = new DisposableStack();
  readonly #room: ReservedRoom | null;
  readonly #killed = new Map<string, StoredHunt>();

  /** `directory` null: the folder of this hunt could not be made. */
  constructor(store: string, directory: string | null, unfinished: Unfinished) {
    this.#directory = directory;
    this.#unfinished = unfinished;
    if (directory !== null) this.#claims(directory);
    this.#room = directory === null ? null : this.#resources.use(new ReservedRoom(directory));
    const hunts = resolve(store, 'hunts');
    for (const name of unfinished.isOfNight ? [] : orElse(() => readdirSync(hunts).toSorted(), [])) {
      const other = join(hunts, name);
      // Its owner may give its answer between the first look and the claim.
      const hunt = this.#unanswered(other) !== null && this.#claims(other) ? this.#unanswered(other) : null;
      if (hunt !== null) this.#killed.set(other, hunt);
    }
  }

  /** What the killed hunts have found themselves. The findings that they had inherited are still in the records of their first hunts. */
  get inherited(): Inherited {
    const killed = [...this.#killed];
    return {
      failures: killed.flatMap(([killedHunt, { failures }]) =>
        failures
          .filter((one) => one.killedHunt === undefined && needsAttention(one))
          .map((one) => ({ ...one, killedHunt })),
      ),
      otherFailures: killed.flatMap(([, { otherFailures = [] }]) => otherFailures),
    };
  }

  /** Stores the report of the hunt so far. */
  save(report: HuntedSystem): void {
    if (this.#directory === null) return;
    const text = textOf({ unfinished: { ...this.#unfinished, store: storeOf(this.#directory) }, ...report });
    storeEssential(join(this.#directory, 'hunt.json'), text);
    this.#room?.growTo(2 * text.length);
  }

  /** Call it after the answer, because a hunt that is killed before that has to be continued. */
  finish(report: HuntedSystem): void {
    if (this.#directory !== null) close(this.#directory, report);
    for (const [directory, hunt] of this.#killed) {
      using _leftOver = new ReservedRoom(directory);
      close(directory, { ...hunt, unfinished: { ...this.#unfinished, continuedBy: this.#directory } });
    }
  }

  [Symbol.dispose](): void {
    this.#resources.dispose();
  }

  #claims(directory: string): boolean {
    return this.#resources.use(orElse(() => claimFolder(directory), null)) !== null;
  }

  /** Null: the folder has no hunt of this system that still owes its answer. */
  #unanswered(directory: string): StoredHunt | null {
    // The summary is written last, so the records of finished hunts need not be read.
    if (existsSync(join(directory, 'summary.txt'))) return null;
    const text = orElse(() => fileTextOrNull(join(directory, 'hunt.json')), null);
    const hunt = jsonOrNull(text ?? '') as StoredHunt | null;
    const { system, isOfNight, continuedBy } = hunt?.unfinished ?? {};
    const isOwed = system === this.#unfinished.system && isOfNight === false && continuedBy === undefined;
    if (!isOwed || hunt?.version !== 1 || !Array.isArray(hunt.failures)) return null;
    return orElse(() => upgradeHunt(movedTo(storeOf(directory), hunt)), null);
  }
}

function storeOf(directory: string): string {
  return dirname(dirname(directory));
}

/** A CI may restore the results folder in another place, so the paths of a record have to follow it. */
function movedTo(store: string, hunt: StoredHunt): StoredHunt {
  const inJson = (folder: string): string => JSON.stringify(folder + sep).slice(1, -1);
  return JSON.parse(
    JSON.stringify(hunt).replaceAll(inJson(hunt.unfinished?.store ?? store), () => inJson(store)),
  ) as StoredHunt;
}

/** The reserved room may be too small for the statistics. */
function close(directory: string, hunt: StoredHunt & Partial<WatchedHunt>): void {
  const { coverage: _coverage, memory: _memory, timeline: _timeline, ...essential } = hunt;
  const path = join(directory, 'hunt.json');
  if (!storeEssential(path, textOf(hunt))) storeEssential(path, textOf(essential));
  storeEssential(join(directory, 'summary.txt'), huntSummary(hunt));
}

function textOf(hunt: StoredHunt): string {
  return `${JSON.stringify(hunt, null, 2)}\n`;
}
