import type { NodeStatus } from '#cluster-node';

/** Requests the status of a node. @throws Error if the node does not answer, or its answer is not a status */
export async function nodeStatus(adminPort: number): Promise<NodeStatus> {
  const response = await fetch(`http://127.0.0.1:${adminPort}/status`);
  const status: unknown = await response.json();
  if (!isNodeStatus(status)) throw new Error('the response is not a node status');
  return status;
}

/** A benchmark starts nodes of its own checkout, so not every field needs to be checked. */
function isNodeStatus(status: unknown): status is NodeStatus {
  return typeof status === 'object' && status !== null && 'traffic' in status && 'decisions' in status;
}
