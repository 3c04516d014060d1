import type { NodesInRoles, Role } from '#interfaces';
import { clientNodes, hasSeveralRoles } from '#nemesis';
import { familyOf, fullNodeSet, type QuorumFamily, type QuorumSystem, quorumFamily, withFrontNodes } from '#quorums';
import type { SystemDefinition } from '../definition.ts';
import { neededQuorums } from './needed-nodes.ts';

/** The sets of nodes with which a cluster makes progress. `declared` and `needs` are those of the role that votes. */
export function clusterQuorums(
  cluster: NodesInRoles,
  declared: QuorumSystem | null,
  needs: SystemDefinition['needs'],
): QuorumFamily {
  const { roles } = cluster;
  const familyIn = ({ nodes, votes = false, needs: own }: Role): QuorumFamily =>
    votes && declared !== null ? quorumFamily(declared) : neededQuorums(nodes.length, votes ? needs : own);
  const last = roles.at(-1) as Role;
  if (!hasSeveralRoles(cluster)) return familyIn(last);
  const frontNodes = clientNodes(cluster).length;
  if (restsOnQuorums(roles) && (declared ?? needs) !== undefined) return withFrontNodes(familyIn(last), frontNodes);
  const needed = roles
    .filter((role) => role.needs !== 0)
    .map((role) => ({ family: familyIn(role), first: cluster.nodes.indexOf(role.nodes[0] ?? '') }));
  // A cache or a lease may let a node serve clients without the other roles, so one such node may be enough.
  const mayServe = (set: number): boolean => (set & fullNodeSet(frontNodes)) !== 0;
  const mustServe = (set: number): boolean =>
    needed.every(({ family, first }) => {
      const own = (set >>> first) & fullNodeSet(family.nodes);
      return family.isPhase1(own) && family.isClassic(own);
    });
  return { ...familyOf(cluster.nodes.length, { phase1: mustServe, classic: mayServe, fast: null }), frontNodes };
}

/** Whether any node that serves clients needs a quorum and nothing else. Only then can faults follow the quorums. */
export function restsOnQuorums([first, second, third]: readonly Pick<
  Role,
  'servesClients' | 'votes' | 'needs'
>[]): boolean {
  if (second === undefined) return true;
  return third === undefined && second.votes === true && !second.servesClients && (first?.needs ?? 1) === 1;
}
