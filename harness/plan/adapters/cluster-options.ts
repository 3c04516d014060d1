/** Set in the pod of the controller. Its value is a JSON list of the options that name the cluster. */
export const podVariable = 'BALLOTPROOF_POD';

/** The options that name the cluster of this controller; none outside of a pod. */
export function clusterOptions(): readonly string[] {
  return JSON.parse(process.env[podVariable] ?? '[]') as readonly string[];
}
