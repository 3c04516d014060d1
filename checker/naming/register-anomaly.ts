import { itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import {
  type Anomaly,
  earlier,
  endOf,
  firstNamed,
  identity,
  type NamedHistory,
  named,
  objectName,
  onNode,
  precedes,
  suspectsFirst,
  unwrittenValue,
  valueText,
} from './words.ts';

/** Limits a search among pairs. */
const pairedSuspectsMax = 20;

/** The operations of a register, and by value those that tried to write it and those that saw it. */
type Register = NamedHistory &
  Readonly<{
    name: string;
    /** The `identity` of the first value. */
    initial: string;
    observers: readonly Operation[];
    writersOf: (value: string) => readonly Operation[];
    observersOf: (value: string) => readonly Operation[];
  }>;

/** Names the anomaly of a register. Values may repeat, and a write with an unknown outcome may take effect at any later time. */
export function registerAnomaly(history: NamedHistory): Anomaly | null {
  const { key, operations } = history;
  const observers = operations.filter(({ f, type }) => f !== 'write' && type === 'ok');
  const byWritten = Map.groupBy(
    operations.filter(({ f }) => f !== 'read'),
    (writer) => identity(writtenBy(writer)),
  );
  const bySeen = Map.groupBy(observers, (observer) => identity(seenBy(observer)));
  const register: Register = {
    ...history,
    name: objectName(key, 'register'),
    initial: identity(history.initial),
    observers,
    writersOf: (value) => byWritten.get(value) ?? [],
    observersOf: (value) => bySeen.get(value) ?? [],
  };
  return (
    firstNamed(
      history,
      observers,
      (observer) => unwritten(observer, register) ?? lostUpdate(observer, register) ?? outdated(observer, register),
    ) ?? oneOfTwoIsStale(register)
  );
}

function unwritten(observer: Operation, { name, initial, writersOf }: Register): Anomaly | null {
  const value = identity(seenBy(observer));
  if (value === initial) return null;
  const writers = writersOf(value).filter((writer) => writer !== observer);
  return unwrittenValue(observer, writers, { seen: seenText(observer, name), verb: 'write' });
}

/** Two compare-and-sets replaced a value that the register held only once. */
function lostUpdate(observer: Operation, { name, initial, writersOf, observersOf }: Register): Anomaly | null {
  const value = identity(seenBy(observer));
  const replaces = (each: Operation): boolean => each.f === 'cas' && identity(writtenBy(each)) !== value;
  const timesHeld = writersOf(value).filter(({ type }) => type !== 'fail').length + (value === initial ? 1 : 0);
  if (!replaces(observer) || timesHeld !== 1) return null;
  const other = observersOf(value).find((each) => each !== observer && replaces(each));
  if (other === undefined) return null;
  const [one, two] = [other, observer].map((each) => `to ${valueText(writtenBy(each))}${onNode(each)}`);
  return named(
    'Lost update',
    `: two compare-and-sets changed ${name} from the same ${valueText(seenBy(observer))}, ${one} and ${two}.`,
  );
}

/** A stale read, which is a lost write if the register never recovers from it. */
function outdated(observer: Operation, register: Register): Anomaly | null {
  const proof = newerThan(observer, register);
  if (proof === undefined) return null;
  const { name, observers } = register;
  const value = identity(seenBy(observer));
  const since = observers.filter((each) => each.final || !precedes(each, observer));
  const staysOld = since.every((each) => identity(seenBy(each)) === value);
  const last = staysOld ? since.find((each) => each.final && precedes(proof, each)) : undefined;
  const isLost = last !== undefined && newerThan(last, register) !== undefined;
  const although = (reader: Operation): string =>
    proof.f === 'read'
      ? `a read${onNode(proof)} had returned ${valueText(proof.output)}, a newer value, ${earlier(proof, reader)}`
      : `the write of ${valueText(writtenBy(proof))} had been acknowledged ${earlier(proof, reader)}`;
  return isLost
    ? named('Lost write', `: ${name} was ${valueText(last.output)} in every final read, although ${although(last)}.`)
    : named('Stale read', `${onNode(observer)}: ${seenText(observer, name)}, although ${although(observer)}.`);
}

/** An operation that ended before `observer` began, and proves that every write of the observed value was overwritten by then. */
function newerThan(observer: Operation, register: Register): Operation | undefined {
  const { operations, suspects, initial } = register;
  const value = identity(seenBy(observer));
  const { settled, isWrittenOnce } = originOf(observer, register);
  const isNewerWrite = (each: Operation): boolean =>
    each.f !== 'read' &&
    identity(writtenBy(each)) !== value &&
    (each.invokeIndex > settled || (isWrittenOnce && each.f === 'cas' && identity(seenBy(each)) === value));
  const isNewerRead = (each: Operation): boolean => {
    if (each.f !== 'read' || each.invokeIndex < settled || [value, initial].includes(identity(each.output)))
      return false;
    const writers = sourcesOf(each, register);
    return writers.length > 0 && writers.every(isNewerWrite);
  };
  const before = operations.filter((each) => precedes(each, observer));
  const writes = before.filter(isNewerWrite);
  return suspectsFirst(writes.length > 0 ? writes : before.filter(isNewerRead), suspects)[0];
}

/** Two reads disagree about the order of concurrent writes. One of them is stale in either order, but the history does not show which. */
function oneOfTwoIsStale(register: Register): Anomaly | null {
  const { name, observers, suspects } = register;
  const paired = new Set(suspects.slice(0, pairedSuspectsMax));
  const reads = observers.filter(({ f, invokeIndex }) => f === 'read' && paired.has(invokeIndex));
  const missed = (read: Operation, other: Operation): boolean =>
    identity(read.output) !== identity(other.output) && originOf(other, register).settled < read.invokeIndex;
  for (const one of reads) {
    const other = reads.find((each) => missed(one, each) && missed(each, one));
    if (other === undefined) continue;
    const nodes = [...new Set([one, other].map(onNode))].join(' or');
    return named(
      'Stale read',
      `${nodes}: ${name} was ${valueText(one.output)} in one read and ${valueText(other.output)} in another, although each read began after the other value had been written.`,
    );
  }
  return null;
}

/** `settled`: the position by which every write that `observer` can have seen has taken effect. */
function originOf(observer: Operation, register: Register): Readonly<{ settled: number; isWrittenOnce: boolean }> {
  const value = identity(seenBy(observer));
  const sources = sourcesOf(observer, register);
  const isWrittenOnce = sources.length + (value === register.initial ? 1 : 0) === 1;
  const written = sources.reduce((latest, source) => Math.max(latest, endOf(source)), -1);
  // The only write of a value has taken effect once somebody has seen the value.
  const settled = isWrittenOnce
    ? register
        .observersOf(value)
        .filter((each) => endOf(each) > (sources[0]?.invokeIndex ?? -1))
        .reduce((first, each) => Math.min(first, endOf(each)), written)
    : written;
  return { settled, isWrittenOnce };
}

function sourcesOf(reader: Operation, { writersOf }: Register): readonly Operation[] {
  return writersOf(identity(seenBy(reader))).filter(
    (writer) => writer !== reader && writer.type !== 'fail' && writer.invokeIndex < endOf(reader),
  );
}

function seenText(observer: Operation, name: string): string {
  const value = valueText(seenBy(observer));
  return observer.f === 'read' ? `${name} was ${value}` : `a compare-and-set found ${value} in ${name}`;
}

function seenBy({ f, input, output }: Operation): unknown {
  return f === 'read' ? output : itemsOf(input)[0];
}

function writtenBy({ f, input }: Operation): unknown {
  return f === 'write' ? input : itemsOf(input)[1];
}
