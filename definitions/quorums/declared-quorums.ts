import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '#foundation';
import { looksLikeSetting, nodeNames, parseQuorumSystem, type QuorumSystem, systemJson } from '#quorums';
import type { Settings } from '../definition.ts';
import type { PlannedDefinition } from '../planned-definition.ts';
import type { DefinitionData } from '../schema/key-types.ts';
import { readQuorumSystem } from './quorums-file.ts';

/** The quorums with which the nodes of a run start; null if its definition declares none. */
export function declaredQuorums({ quorums }: PlannedDefinition): QuorumSystem | null {
  return quorums === undefined ? null : parseQuorumSystem(quorums);
}

/** All quorums that the nodes of a run were given: the first ones, and those of its rolling restarts. */
export function quorumsOfRun({ quorums, changeThrough = [], changeTo }: PlannedDefinition): readonly QuorumSystem[] {
  const all = [quorums, ...changeThrough, changeTo];
  return all.filter((json) => json !== undefined).map((json) => parseQuorumSystem(json));
}

/** The placeholders, and the settings of a module, through which nodes and clients get the quorums. */
export const quorumPlaceholders: readonly string[] = ['phase1', 'classic', 'fast', 'quorums'];

/** The values of `quorumPlaceholders`. Only quorums by size have sizes. */
export function quorumSettings(system: QuorumSystem | null): Settings {
  if (system === null) return {};
  const quorums = JSON.stringify(systemJson(system));
  if (system.kind !== 'cardinality') return { quorums };
  const { phase1, classic, fast } = system;
  return { quorums, phase1: String(phase1), classic: String(classic), ...(fast !== null && { fast: String(fast) }) };
}

/** A value of `--quorums` that needs no file: `5/4/2`, or JSON. */
export function quorumsArgument(system: QuorumSystem): string {
  if (system.kind !== 'cardinality') return JSON.stringify(systemJson(system));
  return [system.nodes, system.phase1, system.classic, ...(system.fast === null ? [] : [system.fast])].join('/');
}

/**
 * The key `quorums` of a definition, in a form that needs no file, and its number of nodes. A path begins at `folder`.
 * @throws UsageError if it is invalid or contradicts another key
 */
export function checkedQuorums(
  text: string,
  folder: string,
  { nodes, needs, settings = {}, secrets = [] }: DefinitionData,
): Readonly<{ quorums: string; nodes: number }> {
  const path = resolve(folder, text);
  const isFile = existsSync(path) || !(looksLikeSetting(text) || text.trimStart().startsWith('{'));
  const system = readQuorumSystem(isFile ? path : text, 'quorums');
  const count = nodeNames(system).length;
  if (nodes !== undefined && nodes !== count) {
    throw new UsageError(`"quorums" has ${count} nodes, but "nodes" is ${JSON.stringify(nodes)}; remove "nodes".`);
  }
  if (needs !== undefined) throw new UsageError('"quorums" says which nodes are needed for progress; remove "needs".');
  const taken = [...Object.keys(settings), ...secrets].find((name) => quorumPlaceholders.includes(name));
  if (taken !== undefined) {
    throw new UsageError(`with "quorums", {${taken}} comes from the quorums of the run; remove or rename "${taken}".`);
  }
  return { quorums: quorumsArgument(system), nodes: count };
}
