import type { Op } from '../history/op.ts';
import { type OracleVerdict, type RunRecords, untested } from './oracle.ts';

const checker = 'compare-and-set';
/** Fewer may have lost against concurrent writes. */
const missesMin = 5;

/** Compare-and-set works until the end of the run. A history in which it always fails is linearizable, whatever it would have done. */
export function casIsSeen({ ops, probes }: RunRecords): readonly OracleVerdict[] {
  if (probes === undefined) return [];
  const success = ops.findLast(({ type, f }) => type === 'ok' && f === 'cas');
  const isLate = success !== undefined && success.timeNs / 1e6 >= (probes.lateMs ?? 0);
  const misses = isLate ? [] : missesIn(ops.slice((success?.index ?? -1) + 1));
  if (misses.length < missesMin)
    return success === undefined ? [] : [{ checker, verdict: { kind: 'valid', evidence: [] } }];
  const since = success === undefined ? '' : ` after line ${success.index + 1} of the history`;
  const reason = `no "cas" succeeded${since}, although writes did, and ${misses.length} expected the last written value. The last error: ${misses.at(-1)?.error}`;
  return [untested(checker, reason, 'noCompareAndSet')];
}

/** For each acknowledged write, the first `cas` that expected its value. */
function missesIn(ops: readonly Op[]): readonly Op[] {
  const written = new Map<Op['key'], Op>();
  const hopeful = new Set<Op['process']>();
  const misses: Op[] = [];
  for (const op of ops) {
    const { type, f, key, value, process } = op;
    if (f === 'write' && type === 'ok') written.set(key, op);
    else if (f === 'write') written.delete(key);
    if (f !== 'cas' || !Array.isArray(value)) continue;
    const last = written.get(key);
    if (type === 'invoke' && last !== undefined && last.value === value[0]) {
      hopeful.add(process);
      written.delete(key);
    } else if (type !== 'invoke' && hopeful.delete(process)) misses.push(op);
  }
  return misses;
}
