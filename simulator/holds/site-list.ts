/** What the command and the supervisor tell each other about holds. A *site* is an instruction, or a line of a JVM, before which a thread can be held. */
import type { StackFrame } from '../protocol.ts';

/** The traits of a site, as bits. To synchronize is to use a lock, a channel or an atomic instruction, or to call a function that does. */
export const SITE = { beforeSync: 1, afterSync: 2, afterUnlock: 4, store: 8, load: 16, afterCall: 32 } as const;

/** The sites of a program or a library. */
export type SiteList = Readonly<{
  /** It differs from build to build. */
  build: string;
  isGo: boolean;
  /** In the file, in ascending order. */
  offsets: Uint32Array;
  traits: Uint8Array;
  /** The name of each function that has sites, and the index of its first site. */
  names: readonly string[];
  firsts: Uint32Array;
  /** Why it has no sites, as the rest of a sentence about the file. */
  problem?: string;
}>;

/** The command writes the serialized `SiteList` of `path` to `sitesFile` in the run, and answers with a line. `file` differs for different files. */
export type SitesQuestion = Readonly<{ kind: 'sites'; path: string; file: string }>;
export const sitesFile = 'sites.bin';

/**
 * A site is named `FUNCTION@BUILD:NUMBER`. In another build that name stands for all sites of the function, as `FUNCTION` alone does.
 * `most`: no hold follows the one with this number, and the supervisor watches what happens during that one. With `last`, which says
 * when that will come, it also sees what the thread did before.
 */
export type HoldLimits = Readonly<{
  only?: readonly string[];
  without?: readonly string[];
  most?: number;
  last?: Pick<Hold, 'node' | 'atMs'>;
}>;

/** `atMs` is a time of the history. */
export type Hold = Readonly<{ site: string; node: string; atMs: number; forMs: number }>;

/** `problems`: why programs with several threads had no sites. `missing`: the named functions that none of them had (default: none). */
export type HoldSummary = Readonly<{
  count: number;
  sites: number;
  problems: readonly string[];
  missing?: readonly string[];
  last?: WatchedHold;
}>;

/**
 * `others`: where other threads ran meanwhile. With `sharesMemory`, the held thread uses the same word at `related`, and one of the two changes
 * it. Otherwise it has come from there.
 */
export type WatchedHold = Hold &
  Readonly<{
    traits: number;
    stack: readonly StackFrame[];
    others: readonly StackFrame[];
    related: StackFrame | null;
    sharesMemory: boolean;
  }>;

export function functionOfSite(site: string): string {
  return site.replace(/@\w+:\d+$/, '');
}
