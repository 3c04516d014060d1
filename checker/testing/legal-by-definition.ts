/** A read, a write of a register or an append to a list. Each value is written once, and null is the initial state. */
export type Step = readonly [f: 'r' | 'w' | 'append', key: string, value: number | readonly number[] | null];

/** A transaction, with the positions of its invocation and its completion among all events. */
export type Transaction = Readonly<{
  process: number;
  type: 'ok' | 'info' | 'fail';
  value: readonly Step[];
  call: number;
  ret: number;
  /** The place in the order of commits, if the history states it. */
  commit?: number;
}>;

/** Transactions in the order of their invocation. Without real time, positions only order the transactions of one process. */
export type TransactionHistory = Readonly<{
  model: 'rw-register' | 'list-append';
  hasRealTime: boolean;
  transactions: readonly Transaction[];
  /** True if reads do not see the writes of their own transaction. */
  deferredWrites?: boolean;
}>;

type Level = Readonly<{
  /**
   * What a read has to see. `committed`: any committed version (Adya 1999). `monotonic`: its own writes and the writers of its
   * transaction's earlier reads (Biswas & Enea 2019). At the other levels all reads of a transaction share one view (Cerone, Bernardi &
   * Gotsman 2015). With a transaction, a `transitive` view has all that this one saw, and a `prefix` all that committed before this one.
   */
  view: 'committed' | 'monotonic' | 'atomic' | 'transitive' | 'prefix' | 'total';
  /** Of two writers of a key, one sees the other. */
  seesConflicts?: true;
  /** The order that commits follow. A shared view also has the transactions that are earlier in it. */
  follows?: 'session' | 'time';
}>;

const timedLevels: Readonly<Record<string, Level>> = {
  'read-committed': { view: 'committed' },
  'strong-session-read-committed': { view: 'committed', follows: 'session' },
  'strong-read-committed': { view: 'committed', follows: 'time' },
  'monotonic-atomic-view': { view: 'monotonic' },
  'read-atomic': { view: 'atomic' },
  'update-atomic': { view: 'atomic', seesConflicts: true },
  causal: { view: 'transitive', follows: 'session' },
  prefix: { view: 'prefix' },
  'parallel-snapshot-isolation': { view: 'transitive', seesConflicts: true },
  'snapshot-isolation': { view: 'prefix', seesConflicts: true },
  'strong-session-snapshot-isolation': { view: 'prefix', seesConflicts: true, follows: 'session' },
  'strong-snapshot-isolation': { view: 'prefix', seesConflicts: true, follows: 'time' },
  'repeatable-read': { view: 'total' }, // Without predicates, Adya's level is serializability.
  serializable: { view: 'total' },
  'strong-session-serializable': { view: 'total', follows: 'session' },
  'strict-serializable': { view: 'total', follows: 'time' },
};

/** Without real time every level has sessions, and read committed is that of Biswas & Enea. */
const untimedLevels: Readonly<Record<string, Level>> = {
  ...Object.fromEntries(
    Object.entries(timedLevels)
      .filter(([, { follows }]) => follows !== 'time')
      .map(([name, level]): [string, Level] => [
        name,
        { ...level, view: level.view === 'committed' ? 'monotonic' : level.view, follows: 'session' },
      ]),
  ),
  'causal-cerone': { view: 'transitive', follows: 'session' },
};

/**
 * Whether some commit order explains all reads at an isolation level. It tries the orders one by one, so the history must be tiny.
 * This file imports nothing, so that it cannot share a mistake with the checker.
 */
export function isLegalByDefinition(
  { model, hasRealTime, transactions, deferredWrites = false }: TransactionHistory,
  name: string,
): boolean {
  const level = (hasRealTime ? timedLevels : untimedLevels)[name];
  if (level === undefined) throw new RangeError(`${name} has no definition for this history`);
  const commits = commitsOf(transactions, deferredWrites);
  const isList = model === 'list-append';
  if (level.view === 'committed') return isReadCommitted(commits, level, isList);
  // As in Elle, all reads of a list have to agree on one order of its elements.
  return (!isList || isReadCommitted(commits, level, isList)) && hasViews(commits, level, isList);
}

/** The levels that `isLegalByDefinition` knows. */
export function definedLevels(hasRealTime: boolean): readonly string[] {
  return Object.keys(hasRealTime ? timedLevels : untimedLevels);
}

/** The values that `steps` write to `key`, in order. */
export function writtenBy(steps: readonly Step[], key: string): readonly number[] {
  return steps.flatMap(([f, other, value]) => (f !== 'r' && other === key ? (value ?? []) : []));
}

/** `own` are the earlier writes of the reader to the key. A register shows at most one value. */
type Read = Readonly<{ key: string; seen: readonly number[]; own: readonly number[] }>;
type Commit = Transaction & Readonly<{ reads: readonly Read[]; writes: ReadonlyMap<string, readonly number[]> }>;

/** A transaction with an unknown outcome has to commit if it was read. Otherwise its commit could only add constraints. */
function commitsOf(transactions: readonly Transaction[], isDeferred: boolean): readonly Commit[] {
  const all = transactions.map((transaction): Commit => {
    const { type, value: steps } = transaction;
    const reads = steps.flatMap(([f, key, value], at) =>
      f === 'r' && type === 'ok'
        ? [{ key, seen: [value ?? []].flat(), own: writtenBy(steps.slice(0, isDeferred ? 0 : at), key) }]
        : [],
    );
    const writes = new Map(steps.filter(([f]) => f !== 'r').map(([, key]) => [key, writtenBy(steps, key)]));
    return { ...transaction, reads, writes };
  });
  const reads = all.flatMap((one) => one.reads);
  return all.filter((one) => one.type === 'ok' || (one.type === 'info' && isSeen(one, reads)));
}

function isReadCommitted(commits: readonly Commit[], level: Level, isList: boolean): boolean {
  // No value is garbage or aborted, and the last one is no intermediate write of another transaction.
  const isClean = (reader: Commit, { key, seen }: Read): boolean =>
    seen.every((value) => versions(commits, key).includes(value)) &&
    commits.every(
      (one) =>
        one === reader ||
        !one.writes
          .get(key)
          ?.slice(0, -1)
          .some((value) => value === seen.at(-1)),
    );
  if (!commits.every((reader) => reader.reads.every((read) => isClean(reader, read)))) return false;
  const lists = isList ? commits.flatMap(({ reads }) => reads) : [];
  if (lists.some(({ seen }) => new Set(seen).size < seen.length)) return false;
  // A read of a register after an own write orders nothing. A reader of its own future needs itself, so it never commits.
  const external = ({ reads }: Commit): readonly Read[] =>
    reads
      .filter(({ own }) => isList || own.length === 0)
      .map((read) => ({ ...read, seen: read.seen.filter((value) => !read.own.includes(value)) }));
  const needs = (one: Commit, other: Commit): boolean => precedes(other, one, level) || isSeen(other, external(one));
  return hasOrder(commits, needs, (one, earlier) =>
    lists.every(({ key, seen }) => !one.writes.has(key) || agree(seen, versions([...earlier, one], key))),
  );
}

/** For each order it is enough to try the smallest views. They have all writers that were read, and others can only hide those. */
function hasViews(commits: readonly Commit[], level: Level, isList: boolean): boolean {
  const views = new Map<Commit, readonly Commit[]>();
  const needs = (one: Commit, other: Commit): boolean =>
    other !== one && (precedes(other, one, level) || isSeen(other, one.reads));
  const shows = (view: readonly Commit[], { key, seen, own }: Read): boolean => {
    const state = [...versions(view, key), ...own].slice(isList ? 0 : -1);
    return state.length === seen.length && agree(state, seen);
  };
  return hasOrder(commits, needs, (one, earlier, needed) => {
    if (level.view === 'monotonic')
      return one.reads.every((read, at) =>
        shows(
          earlier.filter((other) => isSeen(other, one.reads.slice(0, at + 1))),
          read,
        ),
      );
    const conflicts = (other: Commit): boolean => one.value.some(([f, key]) => f !== 'r' && other.writes.has(key));
    const direct = earlier.filter((other) => needed.includes(other) || (level.seesConflicts && conflicts(other)));
    const view = earlier.filter(
      (other, at) =>
        level.view === 'total' ||
        direct.includes(other) ||
        (level.view === 'transitive' && direct.some((seen) => views.get(seen)?.includes(other))) ||
        (level.view === 'prefix' && direct.some((seen) => earlier.indexOf(seen) > at)),
    );
    views.set(one, view);
    return one.reads.every((read) => shows(view, read));
  });
}

/** Whether there is an order in which each commit comes after all that it `needs`, and `fits` there. */
function hasOrder(
  commits: readonly Commit[],
  needs: (one: Commit, other: Commit) => boolean,
  fits: (one: Commit, earlier: readonly Commit[], needed: readonly Commit[]) => boolean,
): boolean {
  const candidates = commits.map((one) => ({ one, needed: commits.filter((other) => needs(one, other)) }));
  const goesOn = (order: readonly Commit[]): boolean =>
    order.length === commits.length ||
    candidates.some(
      ({ one, needed }) =>
        !order.includes(one) &&
        order.every(({ commit = 0 }) => commit <= (one.commit ?? commit)) &&
        needed.every((other) => order.includes(other)) &&
        fits(one, order, needed) &&
        goesOn([...order, one]),
    );
  return goesOn([]);
}

function precedes(first: Commit, second: Commit, { follows }: Level): boolean {
  const isOrdered = follows === 'time' || (follows === 'session' && first.process === second.process);
  return isOrdered && first.type === 'ok' && first.ret < second.call;
}

function isSeen({ writes }: Commit, reads: readonly Read[]): boolean {
  return reads.some(({ key, seen }) => writes.get(key)?.some((value) => seen.includes(value)));
}

function versions(order: readonly Commit[], key: string): readonly number[] {
  const values: number[] = [];
  for (const { writes } of order) for (const value of writes.get(key) ?? []) values.push(value);
  return values;
}

/** Whether one list is a prefix of the other. */
function agree(one: readonly number[], other: readonly number[]): boolean {
  return one.every((value, at) => at >= other.length || value === other[at]);
}
