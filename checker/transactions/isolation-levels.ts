import { modelsImpliedBy } from './consistency-models.ts';

/**
 * What an isolation level asks of an order of commits (Cerone, Bernardi & Gotsman, CONCUR 2015). Each transaction sees some of those that
 * committed before it, and each of its reads returns the last write among them.
 */
export type Level = Readonly<{
  /**
   * The least that a read has to see:
   *
   * - `committed`: the writer of its value.
   * - `monotonic`: also the writers that earlier reads of its transaction saw (Biswas & Enea, OOPSLA 2019).
   * - `atomic`: also those that later reads see, so a transaction has one view.
   * - `transitive`: also everything that these writers saw.
   * - `prefix`: also everything that committed before one of them.
   * - `total`: everything that committed before its transaction.
   */
  view: 'committed' | 'monotonic' | 'atomic' | 'transitive' | 'prefix' | 'total';
  /** Whether a transaction also sees the earlier writers of the keys that it writes. */
  seesConflicts: boolean;
  /** A transaction commits after the earlier ones of its process, or after all that ended before it began. If it has one view, it sees them. */
  follows: 'nothing' | 'session' | 'time';
}>;

/** The levels that the search decides. Each stands after all that it implies. */
const levels: Readonly<Record<string, Level>> = {
  'read-committed': { view: 'committed', seesConflicts: false, follows: 'nothing' },
  'strong-session-read-committed': { view: 'committed', seesConflicts: false, follows: 'session' },
  'strong-read-committed': { view: 'committed', seesConflicts: false, follows: 'time' },
  'monotonic-atomic-view': { view: 'monotonic', seesConflicts: false, follows: 'nothing' },
  'read-atomic': { view: 'atomic', seesConflicts: false, follows: 'nothing' },
  'causal-cerone': { view: 'transitive', seesConflicts: false, follows: 'session' },
  'update-atomic': { view: 'atomic', seesConflicts: true, follows: 'nothing' },
  'parallel-snapshot-isolation': { view: 'transitive', seesConflicts: true, follows: 'nothing' },
  prefix: { view: 'prefix', seesConflicts: false, follows: 'nothing' },
  'snapshot-isolation': { view: 'prefix', seesConflicts: true, follows: 'nothing' },
  'strong-session-snapshot-isolation': { view: 'prefix', seesConflicts: true, follows: 'session' },
  'strong-snapshot-isolation': { view: 'prefix', seesConflicts: true, follows: 'time' },
  // Adya's repeatable read differs from serializability only in reads of predicates, which these histories do not have.
  'repeatable-read': { view: 'total', seesConflicts: true, follows: 'nothing' },
  serializable: { view: 'total', seesConflicts: true, follows: 'nothing' },
  'strong-session-serializable': { view: 'total', seesConflicts: true, follows: 'session' },
  'strict-serializable': { view: 'total', seesConflicts: true, follows: 'time' },
};

/** A level with the name of its consistency model. */
export type NamedLevel = Level & Readonly<{ name: string }>;

/**
 * All levels, the weaker ones first. A history without times consists of sessions. There each level follows them, and read committed is
 * monotonic, as in the papers and tools that use such histories.
 */
export function isolationLevels(hasRealTime: boolean): readonly NamedLevel[] {
  return hasRealTime ? withTimes : withoutTimes;
}

const withTimes = Object.entries(levels).map(([name, level]): NamedLevel => ({ ...level, name }));
const withoutTimes = withTimes
  .filter(({ follows }) => follows !== 'time')
  .map(
    (level): NamedLevel => ({
      ...level,
      view: level.view === 'committed' ? 'monotonic' : level.view,
      follows: 'session',
    }),
  );

/** The level of `model`, or else the strongest one that it implies. The forms of read uncommitted have none. */
export function levelFor(model: string, hasRealTime: boolean): NamedLevel | undefined {
  const implied = modelsImpliedBy(model);
  return isolationLevels(hasRealTime).findLast(({ name }) => implied.has(name));
}

const views: readonly Level['view'][] = ['committed', 'monotonic', 'atomic', 'transitive', 'prefix', 'total'];
const orders: readonly Level['follows'][] = ['nothing', 'session', 'time'];

/** Whether a read has to see at least what `view` asks for. */
export function seesAtLeast(level: Level, view: Level['view']): boolean {
  return views.indexOf(level.view) >= views.indexOf(view);
}

/** Whether each history that satisfies `level` also satisfies `other`. */
export function implies(level: Level, other: Level): boolean {
  const isAsOrdered = orders.indexOf(level.follows) >= orders.indexOf(other.follows);
  return isAsOrdered && seesAtLeast(level, other.view) && (level.seesConflicts || !other.seesConflicts);
}

/**
 * Whether the appends that a read shows are the first ones in the order of commits. At update atomic, one that the reader does not see may come before
 * them. At the other levels, it is impossible or makes no difference.
 */
export function areListsPrefixes({ view, seesConflicts }: Level): boolean {
  return view !== 'atomic' || !seesConflicts;
}
