/** Earlier releases stored some facts only as sentences. No other code may decide anything by reading a sentence of ours. */

import type { RunObservations } from '#harness/stored';
import type { UnexpectedExit } from '#interfaces';

/** Adds `exit` from the sentence `status`. */
export function withExitOfEarlierRelease(stored: Omit<UnexpectedExit, 'atNs'>): Omit<UnexpectedExit, 'atNs'> {
  const [, code, signal] = /^(?:exited with status (-?\d+)|was ended by (SIG\w+))/.exec(stored.status) ?? [];
  if (code !== undefined) return { exit: { code: Number(code) }, ...stored };
  return signal === undefined ? stored : { exit: { signal }, ...stored };
}

/** Whether a problem of healing says no more than that a node is not ready. A node in state T is still paused. */
export function wasUnready(sentence: string): boolean {
  return sentence.includes('not ready') && !sentence.includes('in state T');
}

/** The node that was not ready at the end. Its name begins the reason. */
export function unreadyNodeOf(
  { unreadyNode, notReady }: RunObservations,
  nodes: readonly string[],
): string | undefined {
  return unreadyNode ?? nodes.find((node) => notReady?.startsWith(`${node} `));
}
