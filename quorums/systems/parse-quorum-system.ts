import { isObject, JsonReader, nearestWord } from '#foundation';
import { type CardinalitySetting, QuorumSettingError } from '../cardinality.ts';
import { fromLamport } from '../lamport.ts';
import { nodeSetNodesMax } from '../node-set.ts';
import { assertMeaningfulRounds, assertMeaningfulSystem } from './meaningful-system.ts';
import { allAboard, evenNodes, majority, singleton } from './named-systems.ts';
import { numberedNodes } from './nodes.ts';
import type { QuorumSystem, ZoneRule, ZoneSystem } from './system.ts';

/**
 * Reads a quorum file from its parsed JSON. The key `system` sets its form:
 *
 *     {"system": "cardinality", "nodes": 10, "phase1": 8, "classic": 3, "fast": 7}      without "fast": no fast rounds
 *     {"system": "majority", "nodes": 5}         also even-nodes, all-aboard, singleton; "fast": null for no fast rounds
 *     {"system": "lamport", "nodes": 10, "eF": 2, "eC": 4}
 *     {"system": "weighted", "weights": {"n1": 2, "n2": 1, "n3": 1}, "phase1": 3, "classic": 2, "fast": 3}
 *     {"system": "grid", "rows": 2, "columns": 3}                                "fastColumns" is floor(columns/2) + 1
 *     {"system": "explicit", "nodes": ["a", "b"], "phase1": [["a", "b"]], "classic": [["a"]], "fast": [["a", "b"]]}
 *     {"system": "zones", "zones": {"eu": ["a", "b"], "us": ["c"]}, "phase1": {"zones": 2, "members": "majority"}, ...}
 *     {"system": "groups", "weights": [2, 1, 1, 0], "groups": {"1": ["n1", "n3"], "2": ["n2"]}, "observers": ["n4"]}
 *
 * @throws QuorumSettingError with one line that contains the place, the problem and a correction
 */
export function parseQuorumSystem(value: unknown): QuorumSystem {
  return parseSystem(fileReader(value));
}

/**
 * Reads a quorum file with a system for each round, in the order of the rounds: `{"system": "per-round", "rounds": [{"system":
 * "majority", "nodes": 3}, ...]}`. @throws QuorumSettingError
 */
export function parseRoundFamilies(value: unknown): readonly QuorumSystem[] {
  const reader = fileReader(value);
  if (reader.field('system').text() !== 'per-round') {
    throw new QuorumSettingError('quorums for each round have the form {"system": "per-round", "rounds": [...]}');
  }
  const field = reader.fields(['system', 'rounds']);
  const rounds = field('rounds').list(parseSystem);
  assertMeaningfulRounds(rounds);
  return rounds;
}

/** Leaves out the key `$schema`, which is for editors. */
function fileReader(value: unknown): JsonReader {
  const { $schema: _, ...keys } = isObject(value) ? value : {};
  return new JsonReader(isObject(value) ? keys : value, 'the quorum system', QuorumSettingError);
}

const forms: Readonly<Record<string, (reader: JsonReader) => QuorumSystem>> = {
  cardinality: parseCardinality,
  majority: (reader) => parseNamed(reader, majority),
  'even-nodes': (reader) => parseNamed(reader, evenNodes),
  'all-aboard': (reader) => parseNamed(reader, allAboard),
  singleton: (reader) => parseNamed(reader, singleton),
  lamport: parseLamport,
  weighted: parseWeighted,
  grid: parseGrid,
  explicit: parseExplicit,
  zones: parseZones,
  groups: parseGroups,
};

function parseSystem(reader: JsonReader): QuorumSystem {
  const system = parseForm(reader);
  assertMeaningfulSystem(system);
  return system;
}

function parseForm(reader: JsonReader): QuorumSystem {
  const word = reader.field('system').text();
  const parse = Object.hasOwn(forms, word) ? forms[word] : undefined;
  if (parse !== undefined) return parse(reader);
  const known = Object.keys(forms);
  throw new QuorumSettingError(
    `unknown quorum system "${word}"; did you mean "${nearestWord(word, known) ?? ''}"? Known: ${known.join(', ')}`,
  );
}

function parseCardinality(reader: JsonReader): QuorumSystem {
  const field = reader.fields(['system', 'nodes', 'phase1', 'classic', 'fast']);
  return {
    kind: 'cardinality',
    nodes: field('nodes').number(),
    phase1: field('phase1').number(),
    classic: field('classic').number(),
    fast: numberOrNull(field('fast'), null),
  };
}

function parseNamed(reader: JsonReader, settingOf: (nodes: number) => CardinalitySetting): QuorumSystem {
  const field = reader.fields(['system', 'nodes', 'fast']);
  const nodes = field('nodes').wholeNumberFrom(1, nodeSetNodesMax);
  if (settingOf === evenNodes && nodes % 2 !== 0) {
    throw new QuorumSettingError(`even-nodes needs an even number of nodes, not ${nodes}; use majority`);
  }
  const setting = settingOf(nodes);
  return { kind: 'cardinality', ...setting, fast: numberOrNull(field('fast'), setting.fast) };
}

function parseLamport(reader: JsonReader): QuorumSystem {
  const field = reader.fields(['system', 'nodes', 'eF', 'eC']);
  const nodes = field('nodes').number();
  const fastCrashes = field('eF').number();
  const classicCrashes = field('eC').number();
  return { kind: 'cardinality', ...fromLamport({ nodes, fastCrashes, classicCrashes }) };
}

function parseWeighted(reader: JsonReader): QuorumSystem {
  const field = reader.fields(['system', 'weights', 'phase1', 'classic', 'fast']);
  return {
    kind: 'weighted',
    ...parseWeights(field('weights')),
    phase1: field('phase1').number(),
    classic: field('classic').number(),
    fast: numberOrNull(field('fast'), null),
  };
}

function parseGroups(reader: JsonReader): QuorumSystem {
  const field = reader.fields(['system', 'weights', 'groups', 'observers']);
  const names = (list: JsonReader): readonly string[] => list.list((node) => node.text());
  const groups = field('groups')
    .entries()
    .map(([name, nodes]) => ({ name, nodes: names(nodes) }));
  const observers = field('observers').optional(names) ?? [];
  return { kind: 'groups', ...parseWeights(field('weights')), groups, observers, fast: null };
}

/** A list holds the weights of n1, n2, ...; an object maps node names to weights. */
function parseWeights(reader: JsonReader): Readonly<{ nodes: readonly string[]; weights: readonly number[] }> {
  if (Array.isArray(reader.value)) {
    const weights = reader.list((weight) => weight.number());
    return { nodes: numberedNodes(weights.length), weights };
  }
  const weights = reader.entries();
  return { nodes: weights.map(([node]) => node), weights: weights.map(([, weight]) => weight.number()) };
}

function parseGrid(reader: JsonReader): QuorumSystem {
  const field = reader.fields(['system', 'rows', 'columns', 'fastColumns']);
  const columns = field('columns').number();
  return {
    kind: 'grid',
    rows: field('rows').number(),
    columns,
    fastColumns: numberOrNull(field('fastColumns'), Math.floor(columns / 2) + 1),
  };
}

function parseExplicit(reader: JsonReader): QuorumSystem {
  const field = reader.fields(['system', 'nodes', 'phase1', 'classic', 'fast']);
  const quorums = (phase: string): readonly (readonly string[])[] =>
    field(phase).list((quorum) => quorum.list((node) => node.text()));
  return {
    kind: 'explicit',
    nodes: field('nodes').list((node) => node.text()),
    phase1: quorums('phase1'),
    classic: quorums('classic'),
    fast: (field('fast').value ?? null) === null ? null : quorums('fast'),
  };
}

/** Returns `missing` if the field is absent, and null if its value is null. */
function numberOrNull(field: JsonReader, missing: number | null): number | null {
  if (field.value === undefined) return missing;
  return field.value === null ? null : field.number();
}

/** A zone system from its JSON form. @throws QuorumSettingError */
function parseZones(reader: JsonReader): ZoneSystem {
  const field = reader.fields(['system', 'zones', 'phase1', 'classic', 'fast']);
  const zones = field('zones')
    .entries()
    .map(([name, nodes]) => ({ name, nodes: nodes.list((node) => node.text()) }));
  return {
    kind: 'zones',
    zones,
    phase1: parseRule(field('phase1'), zones),
    classic: parseRule(field('classic'), zones),
    fast: (field('fast').value ?? null) === null ? null : parseRule(field('fast'), zones),
  };
}

function parseRule(reader: JsonReader, zones: ZoneSystem['zones']): ZoneRule {
  const field = reader.fields(['zones', 'members']);
  return { zones: field('zones').number(), members: parseMembers(field('members'), zones) };
}

/** One number or word for all zones, or an object with a number for each zone. */
function parseMembers(reader: JsonReader, zones: ZoneSystem['zones']): readonly number[] {
  const members = reader.value;
  if (typeof members === 'number') return zones.map(() => members);
  if (members === 'majority') return zones.map(({ nodes }) => Math.floor(nodes.length / 2) + 1);
  if (members === 'all') return zones.map(({ nodes }) => nodes.length);
  if (typeof members !== 'object' || members === null) return reader.refuse('a number, "majority", "all" or an object');
  const field = reader.fields(zones.map(({ name }) => name));
  return zones.map(({ name }) => field(name).number());
}
