import { isCrash, standingExits } from '#harness/judge';
import type { NotedFault } from '#interfaces';
import { exposedNodes } from '#nemesis';
import type { LiveRun } from './live-run.ts';

/**
 * Starts the crashed nodes again, so that the run shows whether the system recovers, and a suppressed crash hides no hang. To the others a
 * crash is a kill, so this needs a system that has to survive one. A single node that stays down would explain every outage.
 */
export async function restartCrashed(
  { cluster, execution: { plan, profile }, checked: { signal } }: LiveRun,
  noted: NotedFault,
): Promise<boolean> {
  const exits = standingExits(cluster.unexpectedExits());
  const { offer } = plan;
  if (exits.length === 0 || plan.endsAtViolation === true || profile.oracles === undefined || signal.aborted)
    return false;
  if (offer?.can.includes('persistence') !== true || offer.without.includes('kill')) return false;
  const killable = exposedNodes(cluster, { kind: 'kill' });
  const restart = cluster.restartCrashed?.bind(cluster);
  const areCrashes = exits.every((exit) => killable.includes(exit.node) && isCrash(exit, { isExitViolation: true }));
  if (restart === undefined || !areCrashes || (cluster.deviations?.() ?? []).length > 0) return false;
  const nodes = [...new Set(exits.map(({ node }) => node))];
  await noted({ kind: 'kill', nodes }, () => restart(nodes, signal));
  return true;
}
