import type { Operation } from '../history/operation.ts';
import {
  type Anomaly,
  earlier,
  endOf,
  firstNamed,
  type NamedHistory,
  named,
  objectName,
  onNode,
  precedes,
  succeeded,
} from './words.ts';

/** Names the anomaly of a counter that only grows. */
export function counterAnomaly(history: NamedHistory): Anomaly | null {
  const { key, operations } = history;
  const adds = operations.filter(({ f }) => f === 'add');
  if (adds.some((add) => amountOf(add) < 0)) return null;
  const name = objectName(key, 'counter');
  const reads = succeeded(operations, 'read');
  const finals = reads.filter(({ final }) => final);
  const least = (read: Operation): number => sumOf(adds.filter((add) => precedes(add, read)));

  const tooHigh = (read: Operation): Anomaly | null => {
    const sent = adds.filter(({ invokeIndex }) => invokeIndex < endOf(read));
    const most = sumOf(sent.filter(({ type }) => type !== 'fail'));
    if (countOf(read) <= most) return null;
    // Increments look alike, so one that failed and still counts cannot be told from one that counts twice.
    const anomaly = countOf(read) > sumOf(sent) ? 'Duplicate increment' : 'Duplicate or failed increment';
    return named(anomaly, `${onNode(read)}: ${name} was ${countOf(read)}, although clients had added at most ${most}.`);
  };
  const lost = (): Anomaly | null => {
    const [highest] = finals.toSorted((one, other) => countOf(other) - countOf(one));
    if (highest === undefined || countOf(highest) >= least(highest)) return null;
    return named(
      'Lost write',
      `: ${name} was at most ${countOf(highest)} in the final reads, although increments of ${least(highest)} in total had been acknowledged.`,
    );
  };
  const tooLow = (read: Operation): Anomaly | null => {
    const stale = (reason: string): Anomaly =>
      named('Stale read', `${onNode(read)}: ${name} was ${countOf(read)}, although ${reason}.`);
    if (countOf(read) < 0)
      return named('Value from nowhere', `${onNode(read)}: ${name} was ${countOf(read)}, although it only grows.`);
    if (countOf(read) < least(read))
      return lost() ?? stale(`increments of ${least(read)} in total had been acknowledged`);
    const higher = reads.find((other) => precedes(other, read) && countOf(other) > countOf(read));
    if (higher === undefined) return null;
    return tooHigh(higher) ?? stale(`a read${onNode(higher)} had returned ${countOf(higher)} ${earlier(higher, read)}`);
  };
  return firstNamed(history, reads, (read) => tooHigh(read) ?? tooLow(read));
}

function countOf({ output }: Operation): number {
  return Number(output);
}

function amountOf({ input }: Operation): number {
  return Number(input ?? 1);
}

function sumOf(adds: readonly Operation[]): number {
  return adds.reduce((sum, add) => sum + amountOf(add), 0);
}
