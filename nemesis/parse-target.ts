import type { NodesInRoles, Role } from '#interfaces';
import type { Zone } from '#quorums';
import { FaultPlanError, unknownWord } from './fault-plan-error.ts';
import { bothWays, grudgeLinks, grudgeOf, without } from './grudge.ts';
import { linkSides, namesLinks, type Side } from './link-sides.ts';
import { leaderNodes, namedRoles } from './roles.ts';
import { type LinkTarget, type Target, target, targetWords } from './target.ts';

/** Reads the text after the `@` of a fault. @throws FaultPlanError with the nearest valid word */
export function parseTarget(text: string, cluster: NodesInRoles, zones: readonly Zone[]): Target | LinkTarget {
  const word = targetWords.find((candidate) => candidate === text);
  if (word !== undefined) return target(word);
  if (cluster.nodes.includes(text)) return { kind: 'node', node: text };
  if (text === 'zone' || text.startsWith('zone:')) return zoneTarget(text, zones);
  if (namesLinks(text)) return linkTarget(text, cluster);
  const [, name = '', part] = /^([^:]*)(?::(.*))?$/s.exec(text) ?? [];
  const role = namedRoles(cluster).find((one) => one.name === name);
  if (role !== undefined) return roleTarget(role, part ?? 'one', cluster);
  if (part !== undefined && roleNames(cluster).length > 0) throw unknownWord('role', name, roleNames(cluster));
  throw unknownWord('target', text, [...targetWords, ...zones.map((zone) => `zone:${zone.name}`), ...namesOf(cluster)]);
}

function roleTarget({ name, nodes, hasLeader }: Role, part: string, cluster: NodesInRoles): Target {
  const word = targetWords.find((candidate) => candidate === part);
  if (/^\d+$/.test(part))
    throw new FaultPlanError(
      `"@${name}:${part}": a port needs both sides of a partition, as in "partition@CALLER>${name}:${part}".`,
    );
  if (word === undefined)
    throw unknownWord(
      'target',
      `${name}:${part}`,
      targetWords.map((one) => `${name}:${one}`),
    );
  if (word === 'leader' && hasLeader !== true)
    throw new FaultPlanError(`"@${name}:leader": the role ${name} has no leader; give it the key "leader".`);
  const isUsualLeader = word === 'leader' && leaderNodes(cluster).join() === nodes.join();
  return { kind: 'word', word, among: nodes, ...(!isUsualLeader && { role: name }) };
}

function linkTarget(text: string, cluster: NodesInRoles): LinkTarget {
  const { from, to, isMutual } = linkSides(text);
  const nodesOf = ({ words }: Side): readonly string[] => [...new Set(words.flatMap((word) => endOf(word, cluster)))];
  const [senders, receivers] = [nodesOf(from), nodesOf(to)];
  const forth = grudgeOf(receivers.map((node) => [node, without(senders, [node])]));
  if (grudgeLinks(forth).length === 0) throw new FaultPlanError(`"@${text}": a link needs two different nodes.`);
  const name = from.port ?? to.port;
  const of = [...new Set([from, to].flatMap((side) => (side.port === null ? [] : nodesOf(side))))];
  const links = isMutual ? bothWays(forth, cluster.nodes) : forth;
  return { kind: 'link', text, links, isMutual, ...(name !== null && { port: { name, of } }) };
}

function endOf(word: string, cluster: NodesInRoles): readonly string[] {
  if (cluster.nodes.includes(word)) return [word];
  const role = namedRoles(cluster).find(({ name }) => word === name || word === `${name}:all`);
  if (role !== undefined) return role.nodes;
  throw unknownWord(roleNames(cluster).length === 0 ? 'node' : 'role or node', word, namesOf(cluster));
}

function zoneTarget(word: string, zones: readonly Zone[]): Target {
  if (zones.length === 0) throw new FaultPlanError(`"@${word}": the run has no zones; name them with --zones.`);
  if (word === 'zone') return { kind: 'zone', among: zones };
  const among = zones.filter(({ name }) => word === `zone:${name}`);
  if (among.length > 0) return { kind: 'zone', among };
  throw unknownWord(
    'zone',
    word.slice('zone:'.length),
    zones.map(({ name }) => name),
  );
}

function namesOf(cluster: NodesInRoles): readonly string[] {
  return [...new Set([...roleNames(cluster), ...cluster.nodes])];
}

function roleNames(cluster: NodesInRoles): readonly string[] {
  return namedRoles(cluster).map(({ name }) => name);
}
