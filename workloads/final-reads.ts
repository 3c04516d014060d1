import type { Generator } from '#ports';
import type { Intent } from './generator/each.ts';
import { onNodes } from './generator/on-nodes.ts';
import { untilOk } from './generator/until-ok.ts';
import type { Workload } from './workload.ts';

const attemptsMax = 1000;

/** The final reads of a workload through every node, each repeated until it succeeds. The caller limits the time. */
export function finalReadsOf(workload: Workload, keys: readonly string[], nodes: readonly string[]): Generator {
  const reads = (workload.finalReads?.(keys) ?? []).map((read): Intent => ({ ...read, final: true }));
  return untilOk(attemptsMax, onNodes(nodes, reads), workload.isLastRead);
}

/** A `read` of each key. */
export function readEach(keys: readonly string[]): readonly Intent[] {
  return keys.map((key) => ({ f: 'read', key, value: null }));
}
