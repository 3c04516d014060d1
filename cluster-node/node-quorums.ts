import {
  assertMeaningfulSystem,
  nodeNames,
  parseQuorumSystem,
  QuorumSettingError,
  type QuorumSystem,
  quorumObjection,
  usesFastRounds,
} from '#quorums';
import { type ArgumentValues, NodeUsageError, text, whole } from './argument-values.ts';

/**
 * The quorums of a node, from sizes or from a quorum system.
 * @throws NodeUsageError when they are invalid, or not known to be safe without --unsafe-quorums
 */
export function quorumsOf(values: ArgumentValues, names: readonly string[], protocol: string): QuorumSystem {
  const json = text(values, 'quorum-system');
  try {
    const system = json === undefined ? sizesOf(values, names.length, protocol) : systemOf(json, values);
    assertMeaningfulSystem(system);
    assertFits(system, names, protocol);
    const objection = values['unsafe-quorums'] === true ? null : quorumObjection(system);
    if (objection !== null) throw new NodeUsageError(`the ${objection} --unsafe-quorums permits them.`);
    return system;
  } catch (error) {
    if (error instanceof QuorumSettingError) throw new NodeUsageError(`${error.message}.`, { cause: error });
    throw error;
  }
}

/** Whether the protocol of this name uses fast rounds. */
export function hasFastRounds(protocol: string): boolean {
  return protocol === 'fast' || protocol === 'fast-flexible';
}

function sizesOf(values: ArgumentValues, nodes: number, protocol: string): QuorumSystem {
  return {
    kind: 'cardinality',
    nodes,
    phase1: whole(values, 'phase1'),
    classic: whole(values, 'classic'),
    fast: hasFastRounds(protocol) ? whole(values, 'fast') : null,
  };
}

function systemOf(json: string, values: ArgumentValues): QuorumSystem {
  const size = ['phase1', 'classic', 'fast'].find((option) => values[option] !== undefined);
  if (size !== undefined) throw new NodeUsageError(`--quorum-system and --${size} cannot be combined.`);
  try {
    return parseQuorumSystem(JSON.parse(json));
  } catch (error) {
    if (error instanceof SyntaxError)
      throw new NodeUsageError(`--quorum-system ${json} is not JSON.`, { cause: error });
    throw error;
  }
}

/**
 * Checks that the quorum system has exactly these nodes, and fast quorums if and only if the protocol has fast rounds.
 */
function assertFits(system: QuorumSystem, names: readonly string[], protocol: string): void {
  const members = nodeNames(system);
  if (system.kind !== 'cardinality' && members.join() !== names.join()) {
    throw new NodeUsageError(`--nodes ${names.join()} does not match the nodes of --quorum-system: ${members.join()}.`);
  }
  if (members.length !== names.length) {
    throw new NodeUsageError(`--nodes names ${names.length} nodes, but --quorum-system has ${members.length}.`);
  }
  if (usesFastRounds(system) !== hasFastRounds(protocol)) {
    throw new NodeUsageError(
      `--protocol ${protocol} does not match --quorum-system, which has ${usesFastRounds(system) ? '' : 'no '}fast quorums.`,
    );
  }
}
