import { counted } from '#foundation';
import { held, type LocalRead, type OracleVerdict, type RunRecords, untested, violated } from './oracle.ts';

const checker = 'local reads';

/**
 * After the final calm, all nodes have the same value for each key. A write without an answer may still arrive between two reads, so a
 * difference counts only if both nodes repeat their values in a later round.
 */
export function localReadsAgree({ localReads, nodes }: RunRecords): readonly OracleVerdict[] {
  if (localReads === undefined || localReads.length === 0) return [];
  const [first, ...more] = localReads.flatMap((read) => lastingDifference(read) ?? []);
  if (first !== undefined) {
    const others = more.length === 0 ? '' : ` The same holds for ${counted(more.length, 'more key')}.`;
    return [violated(checker, 'Replicas differ', `after the final calm and "agreeSeconds", ${first}.${others}`)];
  }
  const equal = localReads
    .map(({ values, again = values }) => again)
    .filter((values) => Object.keys(values).length === nodes.length && new Set(Object.values(values)).size === 1);
  if (equal.length > 0) {
    return [held(checker, `${equal.length} of ${counted(localReads.length, 'key')} had one value on all nodes.`)];
  }
  const silent = nodes.filter((node) => localReads.every(({ values }) => values[node] === undefined));
  const why = silent.length > 0 ? `${silent.join(', ')} never answered "localRead"` : 'the values kept changing';
  return [untested(checker, `${why}, so no key was compared on all nodes`)];
}

function lastingDifference({ key, values, again = {} }: LocalRead): string | null {
  const lasting = Object.entries(values).filter(([node, value]) => again[node] === value);
  if (new Set(lasting.map(([, value]) => value)).size < 2) return null;
  return `the key ${key} is ${lasting.map(([node, value]) => `${value} on ${node}`).join(', ')}`;
}
