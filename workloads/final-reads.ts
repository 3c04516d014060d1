import type { Generator } from '#interfaces';
import type { Intent } from './generator/intent.ts';
import { untilOk } from './generator/until-ok.ts';
import type { Workload } from './workload.ts';

const attemptsMax = 1000;

/** The final reads of a workload through every node, each repeated until it succeeds. `pauseMs` follows a failure. The caller limits the time. */
export function finalReadsOf(
  workload: Workload,
  keys: readonly string[],
  nodes: readonly string[],
  pauseMs = 0,
): Generator {
  const reads = (workload.finalReads?.(keys) ?? []).flatMap((read) =>
    nodes.map((node) => ({ ...read, final: true, node })),
  );
  return untilOk(attemptsMax, reads, workload.isLastRead, pauseMs);
}

/** A `read` of each key. */
export function readEach(keys: readonly string[]): readonly Intent[] {
  return keys.map((key) => ({ f: 'read', key, value: null }));
}
