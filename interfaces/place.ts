import type { CallKind, CallRule } from './call-faults.ts';

/** The calls to a disk. `create` makes a file or a folder, or empties a file. `open` and `read` change nothing, so they can only fail or stall. */
export type DiskCall = CallKind | 'create' | 'unlink' | 'truncate' | 'allocate' | 'open';

/**
 * A place in the program of a node. It has no addresses, so it holds for the next build too.
 *
 * - `call`: a call to the disk. `files` is the path, with `*` for each number. `stack` has the four innermost functions of the program's
 *   own; it is empty without symbols, and in scripts.
 * - `function`: the entry of a function.
 * - `line`: the write of a line to the log. `words` leaves out what differs from run to run.
 */
export type Place =
  | Readonly<{ kind: 'call'; call: DiskCall; files: string; stack: readonly string[] }>
  | Readonly<{ kind: 'function'; name: string }>
  | Readonly<{ kind: 'line'; words: string }>;

/**
 * The places that a user names: the entries of the functions whose name ends with `name`; the calls to the disk that have such a function
 * on their stack, and are of the kind `call` if that is given; or the lines that contain `text`. `new-change` stands for the calls
 * that change the disk, at places that no such rule has seen on the node so far.
 */
export type NamedPlaces =
  | Readonly<{ kind: 'entry'; name: string }>
  | Readonly<{ kind: 'within'; name: string; call?: CallKind }>
  | Readonly<{ kind: 'text'; text: string }>
  | Readonly<{ kind: 'new-change' }>;

export type PlaceRule = CallRule & Readonly<{ place: Place | NamedPlaces }>;

/** The node that a rule has struck, and the exact place. `call`: for example `fdatasync of data/wal`; absent: the place is no call. */
export type Strike = Readonly<{ node: string; place: Place; call?: string }>;

/** A rule that waits at its place. Disposing it lets all threads pass again, also one that waits. A halted node stays halted. */
export interface Trap extends Disposable {
  /** How often it has taken effect. */
  hits(): number;
}

/** Only a simulation has them. */
export interface Traps {
  /**
   * Applies the rule to the first of these nodes that reaches its place, and to no other. The nodes may be down, and may restart. `onStrike`
   * is called once, before any later event of that node.
   */
  set(rule: PlaceRule, nodes: readonly string[], onStrike: (strike: Strike) => void): Trap;
}

/** One time that a place was reached. `atNs`: a time of the history. `isStarting`: the node did not serve yet. */
export type Occurrence = Readonly<{ node: string; atNs: number; isStarting: boolean }>;

/** A place that a run has reached after its first start. */
export type ReachedPlace = Readonly<{
  place: Place;
  /** A function is watched only some of the time, so its count may be too low. */
  count: number;
  /** The first few, and then one whenever the count has doubled. */
  occurrences: readonly Occurrence[];
  /** Changes with the size of one of its functions. Empty: it has none. */
  fingerprint: string;
}>;
