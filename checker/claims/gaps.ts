import type { ClaimedRun, FileState } from './claim-events.ts';

/** One sentence per node whose journal is not complete. */
export function journalGaps({ nodes, journals }: ClaimedRun): readonly string[] {
  return gaps(nodes, journals).map(
    ({ node, state }) => `The journal of ${node} is ${state}, so some of its votes are unknown.`,
  );
}

/** One sentence per node whose trace is not complete. */
export function traceGaps({ nodes, traces }: ClaimedRun): readonly string[] {
  return gaps(nodes, traces).map(
    ({ node, state }) => `The trace of ${node} is ${state}, so some of its actions are unknown.`,
  );
}

type NodeFile = Readonly<{ node: string; state: FileState }>;

function gaps(nodes: readonly string[], files: readonly NodeFile[]): readonly NodeFile[] {
  return nodes.flatMap((node) => {
    const state = files.find((file) => file.node === node)?.state ?? 'missing';
    return state === 'complete' ? [] : [{ node, state }];
  });
}
