import type { ContainerSetup, System } from '#interfaces';
import { peersOf } from '#nemesis';
import { nodeNames, type QuorumSystem } from '#quorums';
import type { Settings } from '../definition.ts';
import { changeMethodOf } from '../quorums/change-method.ts';
import { quorumSettings } from '../quorums/declared-quorums.ts';
import { declaredRoleOf } from '../roles/node-roles.ts';
import type { DefinedSystemParts } from './defined-system.ts';

/** The settings of each node at its next start, which faults change. */
export type NextStarts = Readonly<{
  chosenOf: (node: string) => Settings;
  /** Those of `chosenOf` that faults can change. */
  variables: NonNullable<ContainerSetup['variables']>;
  /** The nodes that it is told of; undefined: all. */
  membersOf: (node: string) => readonly string[] | undefined;
  assignQuorums: NonNullable<System['assignQuorums']>;
  assignJoin: (node: string) => void;
  upgraded: Set<string>;
}>;

/** `given` has only the first members. `parts` has every node, and the settings of the first quorums. */
export function nextStarts(given: DefinedSystemParts, parts: DefinedSystemParts): NextStarts {
  const { definition, nodes, everyNode, laterQuorums = [], upgrade } = parts;
  // A rolling restart gives nodes other quorums.
  const assigned = new Map<string, Settings>();
  const members = new Map<string, readonly string[]>();
  // After "reconfigure", a node has to reach those that have joined since its start.
  const knowsAll = everyNode === undefined || changeMethodOf(definition, parts.settings) === 'reconfig';
  const membersOf = (node: string): readonly string[] | undefined =>
    knowsAll ? undefined : (members.get(node) ?? given.nodes);
  const assignQuorums = (node: string, next: QuorumSystem, among: readonly string[] = nodes): void => {
    // A node that leaves keeps its setting, because the stop of its container still asks for its command.
    if (!among.includes(node)) return;
    assigned.set(node, quorumSettings(next));
    members.set(node, among);
  };
  // The container and the first data of a node are prepared before it joins.
  for (const node of nodes.filter((one) => !given.nodes.includes(one))) {
    const joinedWith = laterQuorums.find((one) => nodeNames(one).includes(node)) ?? laterQuorums.at(-1);
    if (joinedWith !== undefined) assignQuorums(node, joinedWith);
  }
  const joined = new Set<string>();
  const upgraded = new Set<string>();
  const joinOf = (node: string): Settings | undefined => declaredRoleOf(parts, node).definition.members?.join;
  const changedOf = (node: string): Settings => ({
    ...(joined.has(node) && joinOf(node)),
    ...(upgraded.has(node) && upgrade?.settings),
  });
  const chosenOf = (node: string): Settings => ({
    ...(assigned.has(node) ? { ...given.settings, ...assigned.get(node) } : parts.settings),
    ...changedOf(node),
  });
  const first = definition.changeQuorums === undefined ? {} : quorumSettings(given.quorums ?? null);
  const variables: NextStarts['variables'] = {
    first,
    next: (node) => ({ ...(assigned.get(node) ?? first), ...changedOf(node) }),
    possible: (node) =>
      [joinOf(node), upgrade?.settings].reduce<readonly Settings[]>(
        (all, changed) => (changed === undefined ? all : [...all, ...all.map((one) => ({ ...one, ...changed }))]),
        [first, ...laterQuorums.map(quorumSettings)],
      ),
  };
  const assignJoin = (node: string): void => {
    joined.add(node);
    // A cluster of upgraded members may refuse an older one.
    if (peersOf(parts, node).some((peer) => upgraded.has(peer))) upgraded.add(node);
  };
  return { chosenOf, variables, membersOf, assignQuorums, assignJoin, upgraded };
}
