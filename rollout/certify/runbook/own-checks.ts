import type { Runbook } from './runbook.ts';

/** Asks each node, with the operator's script, whether it has the `setting`, which is one word for the shell. */
export function ownCheck(nodes: readonly string[], setting: string): string {
  return nodes.length === 1
    ? `"$CHECK" ${nodes.join()} ${setting}`
    : `(for node in ${nodes.join(' ')}; do "$CHECK" "$node" ${setting} || exit; done)`;
}

/** A failure of the script would not show that the node is down, so the script has to confirm that too. */
export function ownStopCheck(node: string): string {
  return ownCheck([node], 'stopped');
}

/** The variable of that script. `given`: what it gets as `$2`, such as "members". */
export function checkVariable(given: string, hasStops: boolean): Runbook['variables'][number] {
  const ofStops = hasStops ? ', or is down if $2 is "stopped"' : '';
  return [/CHECK/, `your script that fails unless the node $1 has caught up and reports the ${given} $2${ofStops}`];
}
