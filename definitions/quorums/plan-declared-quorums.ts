import { UsageError, wholeNumber } from '#foundation';
import { type CapableSystem, requireCapabilities } from '#harness/plan';
import { nodeNames, nodeSetNodesMax, type QuorumSystem, systemText, usesFastRounds, whyUnsettable } from '#quorums';
import type { SystemDefinition } from '../definition.ts';
import { quorumSettings } from './declared-quorums.ts';
import { quorumModelOf } from './quorum-model.ts';
import { refuseUnsafeQuorums } from './quorum-options.ts';
import { readQuorumSystem } from './quorums-file.ts';

type Asked = Readonly<{ quorums?: string; unsafeQuorums?: boolean; nodes?: string }>;

/** The quorums of a run: those of `--quorums`, or else those of the definition. Null: it declares none. @throws UsageError */
export function planDeclaredQuorums(
  asked: Asked,
  system: CapableSystem,
  definition: SystemDefinition,
): QuorumSystem | null {
  if (asked.quorums !== undefined) requireCapabilities(system, ['quorums'], '--quorums');
  if (asked.unsafeQuorums === true) requireCapabilities(system, ['quorums'], '--unsafe-quorums');
  const named = asked.quorums ?? definition.quorums;
  if (named === undefined) return null;
  const quorums = readQuorumSystem(named);
  const count = nodeNames(quorums).length;
  if (asked.nodes !== undefined && wholeNumber('--nodes', asked.nodes, 1, nodeSetNodesMax) !== count) {
    throw new UsageError(
      `--nodes ${asked.nodes}: the quorums ${systemText(quorums)} have ${count} nodes; set the number with --quorums instead.`,
    );
  }
  const objection = unpassable(quorums, system.name, definition);
  if (objection !== null) throw new UsageError(objection);
  if (asked.unsafeQuorums !== true) refuseUnsafeQuorums(quorums, quorumModelOf(definition));
  return quorums;
}

/**
 * Why the definition cannot give these quorums to its nodes; null if it can. One that uses no placeholder takes any quorums: its nodes may get them in another way, and a test has to find out whether they
 * do.
 */
export function unpassable(quorums: QuorumSystem, name: string, definition: SystemDefinition): string | null {
  const start = `the quorums ${systemText(quorums)}`;
  const unsettable = whyUnsettable(quorums, quorumModelOf(definition));
  if (unsettable !== null) return `${start} cannot be set in ${name}: ${unsettable}.`;
  if (definition.quorums === undefined) return null;
  const own = readQuorumSystem(definition.quorums);
  const sizes = Object.keys(quorumSettings(own)).filter((key) => key !== 'quorums');
  // A module does not say which settings it reads. It gets quorums without sizes in the setting `quorums` alone.
  const used =
    definition.usedQuorumPlaceholders ?? (sizes.length > 0 && quorums.kind === 'cardinality' ? sizes : ['quorums']);
  const missing = used.find((key) => !Object.hasOwn(quorumSettings(quorums), key));
  if (missing !== undefined) {
    return quorums.kind === 'cardinality'
      ? `${start} have no fast quorum, but ${name} needs one for {fast}; write N/L/R/F.`
      : `${start} are not sizes, but ${name} needs one for {${missing}}; write sizes, or declare a quorum file in "quorums" and pass it on with {quorums}.`;
  }
  if (usesFastRounds(quorums) && !usesFastRounds(own) && !used.includes('quorums')) {
    return `${start} have a fast quorum, but ${name} declares none; leave it out, or add one to "quorums" and pass it on with {fast}.`;
  }
  return null;
}

/** Nodes that are defined elsewhere, in the order of the quorums. The names n1 to nN stand for any nodes. @throws UsageError */
export function inOrderOf(quorums: QuorumSystem, nodes: readonly string[]): readonly string[] {
  const names = nodeNames(quorums);
  const isNumbered = names.every((name, index) => name === `n${index + 1}`);
  if (names.length === nodes.length && names.every((name) => nodes.includes(name))) return names;
  if (names.length === nodes.length && isNumbered) return nodes;
  throw new UsageError(
    `the quorums ${systemText(quorums)} have ${isNumbered ? `${names.length} nodes` : `the nodes ${names.join(', ')}`}, but the ${nodes.length} nodes are ${nodes.join(', ')}; change the quorums, or select nodes with "services".`,
  );
}
