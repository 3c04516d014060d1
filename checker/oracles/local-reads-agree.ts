import { counted } from '#foundation';
import {
  held,
  type LocalRead,
  lastError,
  type OracleVerdict,
  type Probes,
  type RunRecords,
  untested,
  violated,
} from './oracle.ts';

const checker = 'local reads';

/**
 * After the final calm, all nodes have the same value for each key. A write without an answer may still arrive between two reads, so a
 * difference counts only if both nodes repeat their values in a later round.
 */
export function localReadsAgree({ localReads = [], nodes, probes }: RunRecords): readonly OracleVerdict[] {
  if (localReads.length === 0) {
    const reason = '"localRead" was not used, because the run had no keys or did not end in calm';
    return probes?.declared.includes('localRead') === true ? [untested(checker, reason)] : [];
  }
  const [first, ...more] = localReads.flatMap((read) => lastingDifference(read) ?? []);
  if (first !== undefined) {
    const others = more.length === 0 ? '' : ` The same holds for ${counted(more.length, 'more key')}.`;
    return [violated(checker, 'Replicas differ', `after the final calm and "agreeSeconds", ${first}.${others}`)];
  }
  const gap = probes && (nodeGap(localReads, nodes, probes) ?? writesGap(localReads));
  if (typeof gap === 'string') return [untested(checker, gap, 'unansweredRequest')];
  const equal = localReads
    .map(lastValues)
    .filter((values) => Object.keys(values).length === nodes.length && new Set(Object.values(values)).size === 1);
  if (equal.length > 0) {
    return [held(checker, `${equal.length} of ${counted(localReads.length, 'key')} had one value on all nodes.`)];
  }
  const silent = nodes.filter((node) => localReads.every(({ values }) => values[node] === undefined));
  const why = silent.length > 0 ? `${silent.join(', ')} never answered "localRead"` : 'the values kept changing';
  return [untested(checker, `${why}, so no key was compared on all nodes`)];
}

/** For each of several nodes, a copy of the records in which it keeps a wrong value for a written key. */
export function plantLocalValues(records: RunRecords): readonly RunRecords[] {
  const { localReads = [], nodes } = records;
  const written = localReads.findLast(({ shows }) => shows === 'write');
  return (nodes.length === 1 ? [] : nodes).map((node) => {
    const wrong = (read: LocalRead): LocalRead => {
      const values = { ...lastValues(read), [node]: `not ${lastValues(read)[node]}` };
      return { ...read, values, again: values };
    };
    return { ...records, localReads: localReads.map((read) => (read === written ? wrong(read) : read)) };
  });
}

function lastingDifference(read: LocalRead): string | null {
  const values = lastingValues(read);
  return values === null ? null : `the key ${keyText(read.key)} is ${values}`;
}

/** The values that nodes have repeated, such as `1 on n1, 2 on n2`. Null: they do not differ. */
export function lastingValues({ values, again = {} }: LocalRead): string | null {
  const lasting = Object.entries(values).filter(([node, value]) => again[node] === value);
  if (new Set(lasting.map(([, value]) => value)).size < 2) return null;
  return lasting.map(([node, value]) => `${value} on ${node}`).join(', ');
}

/** Why a key was not compared on all nodes; null: each was. A node may fail on exactly the keys that it has damaged. */
function nodeGap(reads: readonly LocalRead[], nodes: readonly string[], probes: Probes): string | null {
  for (const node of nodes) {
    const missing = reads.filter((read) => lastValues(read)[node] === undefined);
    if (missing[0] === undefined) continue;
    const keys = `${missing.length} of ${counted(reads.length, 'key')}, such as ${keyText(missing[0].key)}`;
    return `${node} gave no response to "localRead" for ${keys}${lastError(probes, 'localRead', [node])}`;
  }
  const changing = reads.find((read) => new Set(Object.values(lastValues(read))).size > 1);
  if (changing === undefined) return null;
  return `the responses to "localRead" for the key ${keyText(changing.key)} differed and kept changing, so it was not compared`;
}

/** Why the equal values do not show the run's writes; null: they do. */
function writesGap(reads: readonly LocalRead[]): string | null {
  const written = reads.filter(({ shows }) => shows === 'write');
  const others = reads.filter(({ shows }) => shows === 'other');
  const other = others.find(({ mayChange }) => mayChange !== true || others.length > written.length);
  if (other !== undefined) {
    const [value] = Object.values(lastValues(other));
    return `"localRead" gave ${value} for the key ${keyText(other.key)} on every node, but clients read ${other.read}, so it does not show the nodes' state`;
  }
  return written.length > 0
    ? null
    : 'no response to "localRead" had a value that this run wrote, so no write was compared';
}

function lastValues({ values, again = values }: LocalRead): LocalRead['values'] {
  return again;
}

export function keyText(key: string): string {
  return key === '' ? '""' : key;
}
