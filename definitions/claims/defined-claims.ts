import { posix } from 'node:path';
import { type Secrets, UsageError } from '#foundation';
import type { NodeForm } from '#harness/plan';
import type { NodesInRoles, System } from '#interfaces';
import { votingNodes } from '#nemesis';
import type { SystemDefinition } from '../definition.ts';
import { type ClaimParser, collectClaims } from './collect-claims.ts';

/** Where the nodes write their promises, votes and choices, and in which words. */
export type ClaimsDefinition = Readonly<{
  /** A file in the node's data, or an absolute path in its container (default: the log). */
  file?: string;
  /** Reads one line (default: claims are JSON). */
  parse?: ClaimParser;
  /** The name of a node among voters, such as `1.2` (default: its name in the run, or in `node` of its own claims). */
  id?: (node: Readonly<{ name: string; index: number }>) => string | number;
}>;

/** How a run collects the claims of a definition. */
export function definedClaims(
  { claims, data = [] }: SystemDefinition,
  cluster: NodesInRoles,
  secrets: Secrets,
): Pick<System, 'claims'> {
  if (claims === undefined) return {};
  const { file, parse, id }: ClaimsDefinition = claims === 'log' ? {} : claims;
  const nodes = votingNodes(cluster);
  const proposers = nonVoters(cluster);
  const ids = new Map(id === undefined ? [] : nodes.map((name, index) => [name, String(id({ name, index }))]));
  if (new Set(ids.values()).size < ids.size)
    throw new UsageError('"id" of "claims" has to be different for each node.');
  return {
    claims: {
      file: file === undefined ? null : { inData: file, inContainer: posix.resolve(data[0] ?? '/', file) },
      collect: (outputs, directory) =>
        collectClaims(outputs, directory, { parse: parse ?? null, ids, proposers, secrets }),
    },
  };
}

/** The claims of a definition in the plan of a run. @throws UsageError if they cannot be collected or checked */
export function plannedClaims(
  name: string,
  { claims, quorums, needs, data = [] }: SystemDefinition,
  form: NodeForm,
): Readonly<{ claims?: Readonly<{ file: string | null }> }> {
  if (claims === undefined) return {};
  if (quorums === undefined && needs !== 'majority') {
    throw new UsageError(
      `${name}: "claims" are checked against quorums; add "quorums", such as 5/3/3, or "needs: majority".`,
    );
  }
  const file = claims === 'log' ? null : (claims.file ?? null);
  if (file !== null && form === 'program' && posix.isAbsolute(file)) {
    throw new UsageError(
      `${name}: on processes, "file" of "claims" has to be a path inside the node's data, such as votes.log, not ${file}.`,
    );
  }
  if (file !== null && form === 'image' && !posix.isAbsolute(file) && data.length === 0) {
    throw new UsageError(
      `${name}: without "data", "file" of "claims" has to be an absolute path in the container, not ${file}.`,
    );
  }
  return { claims: { file } };
}

/** The nodes whose claims are no votes; undefined: each node votes. */
export function nonVoters(cluster: NodesInRoles): readonly string[] | undefined {
  const others = cluster.nodes.filter((node) => !votingNodes(cluster).includes(node));
  return others.length === 0 ? undefined : others;
}
