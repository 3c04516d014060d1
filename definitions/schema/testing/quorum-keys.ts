import * as z from 'zod/mini';
import { is } from '#harness/plan';
import { nodeSetNodesMax } from '#quorums';

const { optional, required } = is;

const size = z.int().check(z.minimum(1), z.maximum(nodeSetNodesMax));
const amount = (min: number): is.Schema => z.int().check(z.minimum(min), z.maximum(2 ** 31 - 1));
const node = z.string().check(z.regex(/^(?!clients$)[a-z][a-z0-9-]{0,30}$/));
const nodes = z.array(node).check(z.minLength(1));
const weights = required(
  z.union([z.array(amount(0)), z.record(node, amount(0))]),
  'The weights, as a list or by node.',
);
const nodeCount = required(size, 'The number of nodes.');

/** The quorums of the three phases, each given as `value`. */
function phases(value: is.Schema, what: string): is.Shape {
  return {
    phase1: required(value, `${what} of phase 1.`),
    classic: required(value, `${what} of phase 2 in classic rounds.`),
    fast: optional(z.nullable(value), `${what} of phase 2 in fast rounds (default: no fast rounds).`),
  };
}

function form(names: readonly string[], summary: string, keys: is.Shape): is.Schema {
  const system = required(z.enum(names), summary);
  return z.strictObject({ system, ...keys, $schema: optional(z.string(), 'The JSON Schema of this file.') });
}

const zoneRule = z.strictObject({
  zones: required(size, 'The number of zones that a quorum needs.'),
  members: required(
    z.union([size, z.enum(['majority', 'all']), z.record(z.string(), size)]),
    'The nodes that it needs in each of them.',
  ),
});

const forms = [
  form(['cardinality'], 'Any set of nodes of the given size is a quorum.', {
    nodes: nodeCount,
    ...phases(size, 'The size of a quorum'),
  }),
  form(
    ['majority', 'even-nodes', 'all-aboard', 'singleton'],
    'The sizes follow from the number of nodes, by the rule of this name.',
    {
      nodes: nodeCount,
      fast: optional(z.nullable(size), 'Another size of fast quorums; null: no fast rounds.'),
    },
  ),
  form(['lamport'], 'Sizes that survive `eF` crashes in fast rounds, and `eC` in classic ones.', {
    nodes: nodeCount,
    eF: required(amount(0), 'The crashes that fast rounds survive.'),
    eC: required(amount(0), 'The crashes that classic rounds survive.'),
  }),
  form(['weighted'], 'Each node has a weight. A set of nodes is a quorum if it reaches the given total weight.', {
    weights,
    ...phases(amount(1), 'The weight of a quorum'),
  }),
  form(['grid'], 'The nodes stand in a grid, and quorums consist of its rows or columns.', {
    rows: required(size, 'The number of rows.'),
    columns: required(size, 'The number of columns.'),
    fastColumns: optional(
      z.nullable(size),
      'The columns of a fast quorum (default: more than half); null: no fast rounds.',
    ),
  }),
  form(['explicit'], 'The file lists each quorum with its nodes.', {
    nodes: required(nodes, 'The names of the nodes.'),
    ...phases(z.array(nodes).check(z.minLength(1)), 'The quorums'),
  }),
  form(['zones'], 'A quorum needs a number of `zones`, and a number of `members` in each of those zones.', {
    zones: required(z.record(z.string(), nodes), 'The nodes of each zone.'),
    ...phases(zoneRule, 'The quorums'),
  }),
  form(['groups'], 'A quorum has more than half of the weight in more than half of the groups, as in ZooKeeper.', {
    weights,
    groups: required(z.record(z.string(), nodes), 'The nodes of each group.'),
    observers: optional(z.array(node), 'The nodes that never vote.'),
  }),
];

/**
 * A quorum file. Only the published JSON Schema and the reference come from it: `quorums` imports no packages, so it has its own parser,
 * which also checks sizes against each other. ../json-schemas.test.ts holds the two to the same keys and values.
 */
export const quorumsSchema: is.Schema = z.union([
  ...forms,
  form(['per-round'], 'Each round has quorums of its own. Only `quorum check` takes such a file.', {
    rounds: required(z.array(z.union(forms)).check(z.minLength(1)), 'The systems, in the order of the rounds.'),
  }),
]);
