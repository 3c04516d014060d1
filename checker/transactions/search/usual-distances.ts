import type { Effort } from '../effort.ts';
import { none } from '../transaction-table.ts';
import { writerOf } from './commits.ts';
import type { Problem } from './problem.ts';
import { Springs } from './springs.ts';

/** No distance is known more exactly than this share of a session's pace. Stiffer springs would need more rounds. */
const spreadShareMin = 0.05;

/**
 * The distances that are usual in a real history. The transactions of a session come at an even pace. A read lies as far from its writer, and
 * from the next one, as the writes of its key lie from each other. Both paces are taken from the rough `time` of each vertex.
 * @throws LimitReached
 */
export function usualDistances(problem: Problem, time: Float64Array, effort: Effort): Springs {
  const { table, source, next, isVersion, isCommitted, snapshotOffset } = problem;
  const { process } = table.operations;
  const duration = time.reduce((most, each) => Math.max(most, each), 1);
  const sessions = new Map<number, Pace>();
  const keys = table.keys.map(() => new Pace());
  for (let t = 0; t < table.size; t++) {
    if (isCommitted[t] === 0) continue;
    const session = sessions.get(process[t] ?? 0) ?? new Pace();
    sessions.set(process[t] ?? 0, session);
    session.note(time[t] ?? 0, 1);
    for (let place = table.start[t] ?? 0; place < (table.start[t + 1] ?? 0); place++)
      keys[table.key[place] ?? 0]?.note(time[t] ?? 0, isVersion[place] ?? 0);
  }
  const keyGaps = keys.map((pace) => pace.gap(duration));
  const springs = new Springs(2 * (table.size + table.key.length), effort);
  const latest = new Map<number, number>();
  for (let t = 0; t < table.size; t++) {
    if (isCommitted[t] === 0) continue;
    const gap = sessions.get(process[t] ?? 0)?.gap(duration) ?? 1;
    // If conflicts abort a transaction, those that commit were open for a short time.
    let conflictRate = 0;
    for (let place = table.start[t] ?? 0; place < (table.start[t + 1] ?? 0); place++)
      if (problem.level.seesConflicts && isVersion[place] === 1)
        conflictRate += 1 / (keyGaps[table.key[place] ?? 0] ?? 1);
    const open = snapshotOffset === 0 ? 0 : 1 / (2 / gap + conflictRate);
    const snapshot = t + snapshotOffset;
    const previous = latest.get(process[t] ?? 0);
    latest.set(process[t] ?? 0, t);
    if (previous !== undefined) springs.add(previous, snapshot, gap - open, gap - open);
    if (snapshot !== t) springs.add(snapshot, t, open, open + spreadShareMin * gap);
    for (let place = table.start[t] ?? 0; place < (table.start[t + 1] ?? 0); place++) {
      const version = source[place] ?? none;
      if (version === none) continue;
      const length = keyGaps[table.key[place] ?? 0] ?? 1;
      const spread = length + spreadShareMin * gap;
      const [writer, overwriter] = [writerOf(problem, version), writerOf(problem, next[version] ?? none)];
      if (writer !== none) springs.add(writer, snapshot, length, spread);
      if (overwriter !== none && overwriter !== t) springs.add(snapshot, overwriter, length, spread);
    }
  }
  return springs;
}

/** When a session or a key was used, and how many transactions or versions it had. */
class Pace {
  #first = Number.POSITIVE_INFINITY;
  #last = 0;
  #uses = 0;
  #events = 0;

  note(time: number, events: number): void {
    this.#first = Math.min(this.#first, time);
    this.#last = Math.max(this.#last, time);
    this.#uses++;
    this.#events += events;
  }

  /** The mean time between two events. A few uses may lie close together by chance, so they count as a long span. */
  gap(duration: number): number {
    return (Math.max(1, this.#last - this.#first) + duration / 2 ** this.#uses) / Math.max(1, this.#events);
  }
}
