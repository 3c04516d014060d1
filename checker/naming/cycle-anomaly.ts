import { isObject, itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import { type Anomaly, earlier, identity, named, objectName, onNode, precedes, valueText } from './words.ts';

/** A step of a cycle: `from` comes before `to`. `value` is the version of `key` at `from`, and `nextValue` the one that `to` wrote. */
type Step = Readonly<{
  type: unknown;
  from: Operation;
  to: Operation;
  key: unknown;
  value: unknown;
  nextValue: unknown;
}>;

/** Names a cycle of transactions by the kinds of its steps. `type`: its name in Adya's terms. Null: the shape has no common name. */
export function cycleAnomaly(
  operations: readonly Operation[],
  example: Readonly<Record<string, unknown>>,
  { type, isList }: Readonly<{ type: string; isList: boolean }>,
): Anomaly | null {
  const steps = stepsOf(operations, example);
  if (steps.length === 0) return null;
  const write = (key: unknown, value: unknown): string =>
    `the ${isList ? 'append' : 'write'} of ${valueText(value)} to ${objectName(key, 'key')}`;
  const missed = ({ key, nextValue }: Step): string => write(key, nextValue);
  const before = (step: Step): Step => steps.at(steps.indexOf(step) - 1) ?? step;
  const misses = steps.filter((step) => step.type === 'rw');
  const [one, other] = misses;
  const size = `${steps.length} transactions`;

  if (steps.some(isByTime)) {
    // Cycles that the history shows directly keep the names under which stored fingerprints know them, also where that is no name.
    const isShown = !('illegalRows' in example);
    if (one !== undefined && other === undefined) {
      const stale = (reason: string): Anomaly =>
        named('Stale read', `${onNode(one.from)}: a transaction missed ${missed(one)}, although ${reason}.`);
      // Without a step of real time, the positions may be those of a file without times.
      if (!isShown && !type.endsWith('-realtime'))
        return stale(
          `${one.from.process === one.to.process ? 'its own process had made it' : 'it or its process had seen effects of that write'}`,
        );
      if (precedes(one.to, one.from))
        return (
          (isList ? lostAppend(operations, one.key) : null) ??
          stale(`it had been acknowledged ${earlier(one.to, one.from)}`)
        );
      const witness = before(one).from;
      if (precedes(witness, one.from) && steps.filter(isByTime).length === 1 && isByTime(before(one)))
        return stale(`a transaction${onNode(witness)} that depends on it had ended ${earlier(witness, one.from)}`);
    }
    if (isShown) return null;
    if (one === undefined)
      return named('Read from the future', `: a transaction depends on one that ran after it (${type}).`);
  }
  if (one === undefined) {
    return steps.every((step) => step.type === 'ww')
      ? named('Dirty write', `: ${size} overwrote each other in a cycle (${type}).`)
      : named(
          'Circular information flow',
          `: each of ${size} read or overwrote a write of the one before it (${type}).`,
        );
  }
  if (other === undefined) {
    const last = before(one);
    const missing = `${onNode(one.from)}: a transaction missed ${missed(one)}`;
    if (steps.length === 2 && last.type === 'ww' && last.key === one.key)
      return named('Lost update', `${missing}, and then wrote after it (${type}).`);
    return steps.length === 2 && last.type === 'wr'
      ? named('Read skew', `${missing}, but saw ${write(last.key, last.value)} by the same transaction (${type}).`)
      : named('Read skew', `${missing}, although it depends on the transaction that made it (${type}).`);
  }
  if (misses.some((step) => before(step).type === 'rw')) {
    if (steps.length === 2) {
      return named(
        'Write skew',
        `: two transactions each missed a write of the other: one${onNode(one.from)} missed ${missed(one)}, and one${onNode(other.from)} missed ${missed(other)} (${type}).`,
      );
    }
    const second = misses.find((step) => before(step).type === 'rw') ?? other;
    return named(
      'Write skew',
      ` among ${size}: one${onNode(before(second).from)} missed ${missed(before(second))}, and the transaction that made it missed ${missed(second)} (${type}).`,
    );
  }
  if (misses.length > 2)
    return named(
      'Long fork',
      ` among ${size}: ${misses.length} of them each missed a write on which the next one depends (${type}).`,
    );
  const isDirect = steps.length === 4 && misses.every((step) => before(step).type === 'wr');
  const saw = isDirect ? 'saw' : 'depends on';
  return named(
    'Long fork',
    `: a transaction${onNode(one.from)} ${saw} ${missed(other)} but missed ${missed(one)}, and for one${onNode(other.from)} it was the reverse (${type}).`,
  );
}

/** The sentence about an acknowledged append to `key` that no final read shows. Null: there is none, or no final read. */
export function lostAppend(operations: readonly Operation[], key: unknown): Anomaly | null {
  const valuesOf = (micros: unknown, f: string): readonly unknown[] =>
    itemsOf(micros)
      .map(itemsOf)
      .flatMap((micro) => (micro[0] === f && micro[1] === key ? [micro[2]] : []));
  const done = operations.filter(({ type }) => type === 'ok');
  const finals = done.filter(({ final, output }) => final && valuesOf(output, 'r').length > 0);
  const [last] = finals;
  if (last === undefined) return null;
  const kept = new Set(finals.flatMap(({ output }) => valuesOf(output, 'r').flatMap(itemsOf).map(identity)));
  for (const writer of done) {
    const element = valuesOf(writer.input, 'append').find((each) => !kept.has(identity(each)));
    if (element === undefined || !precedes(writer, last)) continue;
    return named(
      'Lost write',
      `: ${objectName(key, 'list')} lacked ${valueText(element)} in every final read, although its append had been acknowledged${onNode(writer)} ${earlier(writer, last)}.`,
    );
  }
  return null;
}

function isByTime({ type }: Step): boolean {
  return type === 'realtime' || type === 'process';
}

/** Empty if the cycle includes something that is not a transaction, such as the initial state. */
function stepsOf(operations: readonly Operation[], example: Readonly<Record<string, unknown>>): readonly Step[] {
  const members = itemsOf(example['cycle']).map((shown) =>
    isObject(shown) ? operations[Number(shown['row'])] : undefined,
  );
  const given = itemsOf(example['steps']);
  const steps = given.flatMap((step, place): readonly Step[] => {
    const from = members[place];
    const to = members[place + 1];
    if (!isObject(step) || from === undefined || to === undefined) return [];
    const { type, key, value, nextValue } = step;
    return [{ type, from, to, key, value, nextValue }];
  });
  return steps.length === given.length ? steps : [];
}
