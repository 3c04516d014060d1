import type { NodesInRoles, Role } from '#interfaces';
import type { Zone } from '#quorums';
import { FaultPlanError, unknownWord } from './fault-plan-error.ts';
import { grudgeLinks, grudgeOf, without } from './grudge.ts';
import { leaderNodes, namedRoles } from './roles.ts';
import { type LinkTarget, type Target, target, targetWords } from './target.ts';

/** Reads the text after the `@` of a fault. @throws FaultPlanError with the nearest valid word */
export function parseTarget(text: string, cluster: NodesInRoles, zones: readonly Zone[]): Target | LinkTarget {
  const word = targetWords.find((candidate) => candidate === text);
  if (word !== undefined) return target(word);
  if (cluster.nodes.includes(text)) return { kind: 'node', node: text };
  if (text === 'zone' || text.startsWith('zone:')) return zoneTarget(text, zones);
  const [from = '', to, ...more] = text.split('>');
  if (to !== undefined && more.length === 0) return linkTarget(from, to, cluster);
  const [, name = '', part] = /^([^:]*)(?::(.*))?$/s.exec(text) ?? [];
  const role = namedRoles(cluster).find((one) => one.name === name);
  if (role !== undefined) return roleTarget(role, part ?? 'one', cluster);
  if (part !== undefined && roleNames(cluster).length > 0) throw unknownWord('role', name, roleNames(cluster));
  throw unknownWord('target', text, [...targetWords, ...zones.map((zone) => `zone:${zone.name}`), ...namesOf(cluster)]);
}

function roleTarget({ name, nodes, hasLeader }: Role, part: string, cluster: NodesInRoles): Target {
  const word = targetWords.find((candidate) => candidate === part);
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

function linkTarget(from: string, to: string, cluster: NodesInRoles): LinkTarget {
  const [senders = [], receivers = []] = [from, to].map((end) => {
    const nodes = cluster.nodes.includes(end) ? [end] : namedRoles(cluster).find(({ name }) => name === end)?.nodes;
    if (nodes !== undefined) return nodes;
    throw unknownWord(roleNames(cluster).length === 0 ? 'node' : 'role or node', end, namesOf(cluster));
  });
  const links = grudgeOf(receivers.map((node) => [node, without(senders, [node])]));
  if (grudgeLinks(links).length === 0) throw new FaultPlanError(`"@${from}>${to}": a link needs two different nodes.`);
  return { kind: 'link', from, to, links };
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
