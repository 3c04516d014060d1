import type { Generator } from '#interfaces';
import type { Intent } from './generator/intent.ts';
import { type Retries, untilOk } from './generator/until-ok.ts';
import type { Workload } from './workload.ts';

const attemptsMax = 1000;

/** The final reads of a workload through every node, each repeated until it succeeds. The caller limits the time. */
export function finalReadsOf(
  workload: Workload,
  keys: readonly string[],
  nodes: readonly string[],
  retries?: Retries,
): Generator {
  const reads = (workload.finalReads?.(keys) ?? []).flatMap((read) =>
    nodes.map((node) => ({ ...read, final: true, node })),
  );
  return untilOk(attemptsMax, reads, workload.isLastRead, { ...retries, isFree: workload.asksForTime });
}

/** A `read` of each key. */
export function readEach(keys: readonly string[]): readonly Intent[] {
  return keys.map((key) => ({ f: 'read', key, value: null }));
}
