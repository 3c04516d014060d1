import type { Effort } from '../effort.ts';
import { areListsPrefixes, type Level, seesAtLeast } from '../isolation-levels.ts';
import { none } from '../transaction-table.ts';
import { type Commits, writerOf } from './commits.ts';

/**
 * A history at one level, as the search sees it.
 *
 * The vertex t is the commit of transaction t. Its reads happen at the vertex `t + snapshotOffset`, which is another one if its view is a prefix.
 *
 * A *chain* is a run of versions of one key between which no other version can come. It has the number of its first version, its head. The chain
 * of a key's first version comes first. The order of the others is all that the search has to find.
 */
export type Problem = Commits &
  Readonly<{
    level: Level;
    /** Whether the readers of a version come before the next writer. At weaker levels they only must not see it. */
    hasSnapshots: boolean;
    snapshotOffset: number;
    /** Per version: its neighbours in its chain, or `none`. */
    next: Int32Array;
    previous: Int32Array;
    /** Per version: its chain. */
    head: Int32Array;
    /** Per chain: its last version. */
    last: Int32Array;
    /** The chains that begin with a write. */
    chains: Int32Array;
  }>;

const bytesPerVersion = 20;

/** Joins the versions to chains. Linear. @throws LimitReached */
export function problemOf(commits: Commits, level: Level, effort: Effort): Problem {
  const { table, firstVersions, isVersion } = commits;
  effort.reserve(bytesPerVersion * commits.listedAfter.length);
  const next = nextVersions(commits, level);
  const previous = new Int32Array(next.length).fill(none);
  for (let version = 0; version < next.length; version++)
    if (next[version] !== none) previous[next[version] ?? 0] = version;
  const head = new Int32Array(next.length).fill(none);
  const last = new Int32Array(next.length).fill(none);
  const chains: number[] = [];
  for (let chain = 0; chain < next.length; chain++) {
    if (chain < firstVersions) {
      if (isVersion[chain] === 0 || previous[chain] !== none) continue;
      chains.push(chain);
    }
    for (let version = chain; version !== none; version = next[version] ?? none) {
      head[version] = chain;
      last[chain] = version;
    }
  }
  const snapshotOffset = level.view === 'prefix' ? table.size : 0;
  const hasSnapshots = seesAtLeast(level, 'prefix');
  return {
    ...commits,
    level,
    hasSnapshots,
    snapshotOffset,
    next,
    previous,
    head,
    last,
    chains: Int32Array.from(chains),
  };
}

/** The vertex that has to come after the commit of the previous writer, if `version` is to follow it. */
export function entryOf(problem: Problem, version: number): number {
  return writerOf(problem, version) + (problem.level.seesConflicts ? problem.snapshotOffset : 0);
}

/** The vertices at which `version` was read, and which the vertex `overwriter` has to follow. */
export function snapshotsOf(
  { hasSnapshots, snapshotOffset, reads, table }: Problem,
  version: number,
  overwriter: number,
): number[] {
  const vertices: number[] = [];
  if (!hasSnapshots) return vertices;
  for (let index = reads.start[version] ?? 0; index < (reads.start[version + 1] ?? 0); index++) {
    const vertex = (table.transaction[reads.rows[index] ?? 0] ?? 0) + snapshotOffset;
    if (vertex !== overwriter) vertices.push(vertex);
  }
  return vertices;
}

/** The transaction of a vertex; `none` for the vertices that only join edges. */
export function transactionAt({ table: { size }, snapshotOffset }: Problem, vertex: number): number {
  return vertex < size + snapshotOffset ? vertex % size : none;
}

/** A transaction that sees all earlier writers of its key, and reads it, writes the very next version. */
function nextVersions({ table, isVersion, source, listedAfter }: Commits, level: Level): Int32Array {
  const { key, keys, transaction } = table;
  const next = new Int32Array(listedAfter.length).fill(none);
  if (table.workload === 'list-append' && !areListsPrefixes(level)) return next;
  for (let version = 0; version < key.length; version++)
    if (listedAfter[version] !== none) next[listedAfter[version] ?? 0] = version;
  if (!level.seesConflicts) return next;
  const lastRead = new Int32Array(keys.length).fill(none);
  for (let place = 0; place < key.length; place++) {
    const k = key[place] ?? 0;
    if (source[place] !== none) lastRead[k] = place;
    const read = lastRead[k] ?? none;
    if (
      isVersion[place] === 0 ||
      listedAfter[place] !== none ||
      read === none ||
      transaction[read] !== transaction[place]
    )
      continue;
    // A second update of the same version begins a chain of its own, for which the search then finds no place.
    if (next[source[read] ?? 0] === none) next[source[read] ?? 0] = place;
  }
  return next;
}
