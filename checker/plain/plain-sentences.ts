/** The first error of each plain checker that has no sentence of its own. Each function returns null for a result without errors. */
import { counted, itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import { operationText } from '../linearizability/operation-text.ts';
import type { CommentsResult } from './check-comments.ts';
import type { CounterResult } from './check-counter.ts';
import type { LongForkResult } from './check-long-fork.ts';
import type { MonotonicResult } from './check-monotonic.ts';
import type { SequentialResult } from './check-sequential.ts';
import type { SetFullResult } from './check-set-full.ts';
import type { UniqueIdsResult } from './check-unique-ids.ts';
import { nameOf } from './plain-result.ts';

const examplesMax = 5;

type Elements = readonly unknown[];

export function monotonicSentence({ regressions: [first] }: MonotonicResult): string | null {
  if (first === undefined) return null;
  const { key, earlier, later, from, to } = first;
  const found = `${Number.isFinite(to) ? to : 'nothing'}${key === '' ? '' : ` for ${nameOf(key)}`}`;
  return `${operationText('The read', later)} returned ${found}, after ${operationText('the read', earlier)} had returned ${from}.`;
}

export function sequentialSentence({ bad: [first] }: SequentialResult): string | null {
  if (first === undefined) return null;
  const values = itemsOf(first.output);
  const seen = values.findIndex((value) => value !== null);
  const missing = values.indexOf(null, seen);
  return `${operationText('The read', first)} saw ${nameOf(values[seen])} in place ${seen + 1} of its list, but nothing in place ${missing + 1}, which was written earlier.`;
}

export function commentsSentence({ errors: [first], unexpected }: CommentsResult): string | null {
  if (unexpected.length > 0) return `A read shows ${nameOf(unexpected[0])}, although its write failed.`;
  if (first === undefined) return null;
  const { read, shown, missing } = first;
  return `${operationText('The read', read)} shows ${nameOf(shown)} without ${someOf(missing)}, which had been written before the write of ${nameOf(shown)} began.`;
}

export function longForkSentence({ forks: [first], unexpected }: LongForkResult): string | null {
  if (unexpected.length > 0) return `A read shows the write of key ${nameOf(unexpected[0])}, although it failed.`;
  if (first === undefined) return null;
  const [one, other] = first;
  return `${operationText('The read', one)} ${difference(one, other)}, while ${operationText('the read', other)} ${difference(other, one)}. No order of the writes explains both.`;
}

export function counterSentence({ errors: [first] }: CounterResult): string | null {
  if (first === undefined) return null;
  const [lowest, actual, highest] = first;
  const allowed = lowest === highest ? `only ${lowest}` : `${lowest} to ${highest}`;
  return `A read returned ${actual}, although the changes until then allow ${allowed}.`;
}

export function uniqueIdsSentence({ duplicated: [first] }: UniqueIdsResult): string | null {
  return first === undefined ? null : `The identifier ${nameOf(first[0])} was issued ${first[1]} times.`;
}

/** For sets and queues. */
export function elementsSentence({
  lost,
  unexpected,
}: Readonly<{ lost: Elements; unexpected: Elements }>): string | null {
  if (lost.length > 0) {
    const rest = lost.length === 1 ? 'was acknowledged or read is' : 'were acknowledged or read are';
    return `${counted(lost.length, 'element')} that ${rest} lost: ${someOf(lost)}.`;
  }
  if (unexpected.length === 0) return null;
  return `${counted(unexpected.length, 'element')} appeared that no operation can have added: ${someOf(unexpected)}.`;
}

export function setFullSentence(result: SetFullResult): string | null {
  const { duplicated } = result;
  return (
    elementsSentence(result) ??
    (duplicated.length === 0 ? null : `A read returned ${nameOf(duplicated[0])} more than once.`)
  );
}

export function setLinearizableSentence(result: SetFullResult): string | null {
  const { stale } = result;
  const missed = `A read misses the element ${nameOf(stale[0])}, which was present both before and after the read.`;
  return setFullSentence(result) ?? (stale.length === 0 ? null : missed);
}

/** The first few of `values`, and the number of the others. */
function someOf(values: Elements): string {
  const more = values.length > examplesMax ? ` and ${values.length - examplesMax} more` : '';
  return `${values.slice(0, examplesMax).map(nameOf).join(', ')}${more}`;
}

/** A write that `read` saw and `other` did not. */
function difference(read: Operation, other: Operation): string {
  const others = new Map(
    itemsOf(other.output)
      .map(itemsOf)
      .map(([, key, value]) => [nameOf(key), nameOf(value)]),
  );
  const differing = itemsOf(read.output)
    .map(itemsOf)
    .filter(([, key, value]) => (others.get(nameOf(key)) ?? nameOf(value)) !== nameOf(value));
  const words = [differing.find(([, , value]) => value !== null), differing.find(([, , value]) => value === null)];
  return `saw ${words.flatMap((micro) => (micro === undefined ? [] : `${micro[2] === null ? 'nothing' : nameOf(micro[2])} in key ${nameOf(micro[1])}`)).join(' and ')}`;
}
