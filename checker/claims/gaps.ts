import type { ClaimedRun, FileState } from './claim-events.ts';

/** One sentence per node whose journal is not complete. */
export function journalGaps(run: ClaimedRun): readonly string[] {
  return gaps(run.nodes, run.journals).map(
    ({ node, state }) => `The ${journalWord(run)} of ${node} is ${state}, so some of its votes are unknown.`,
  );
}

/** One sentence per node whose trace is not complete. */
export function traceGaps({ nodes, traces, isLogged }: ClaimedRun): readonly string[] {
  if (isLogged === true) return []; // a log is both journal and trace
  return gaps(nodes, traces).map(
    ({ node, state }) => `The trace of ${node} is ${state}, so some of its actions are unknown.`,
  );
}

/** The word for the file with a node's votes. */
export function journalWord({ isLogged }: ClaimedRun): string {
  return isLogged === true ? 'log' : 'journal';
}

type NodeFile = Readonly<{ node: string; state: FileState }>;

function gaps(nodes: readonly string[], files: readonly NodeFile[]): readonly NodeFile[] {
  return nodes.flatMap((node) => {
    const state = files.find((file) => file.node === node)?.state ?? 'missing';
    return state === 'complete' ? [] : [{ node, state }];
  });
}
