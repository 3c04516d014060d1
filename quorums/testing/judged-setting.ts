import type { QuorumSystem, ZoneRule } from '../systems/system.ts';

/** What a node knows of its setting. The judge reads it from the plain data, so that no mistake of the calculation reaches it. */
export type JudgedSetting = Readonly<{
  members: readonly string[];
  /** The weight of the vote of a member. */
  weightOf: (node: string) => number;
  /** Whether these answers are enough. */
  phase1: Enough;
  classic: Enough;
  /** Null: the node opens no fast round, and learns nothing from the votes of one. */
  fast: Enough | null;
  /** The numbers L, F and N of the threshold. Null: the quorums are no sums, or there are no fast rounds. */
  sums: Readonly<{ phase1: number; fast: number; total: number; areSizes: boolean }> | null;
}>;

type Enough = (answering: readonly string[]) => boolean;

/** Reads the quorums as a node does that counts answers. */
export function judgedSetting(system: QuorumSystem): JudgedSetting {
  switch (system.kind) {
    case 'cardinality':
      return bySums(numbered(system.nodes), () => 1, system, true);
    case 'weighted':
      return bySums(system.nodes, (node) => system.weights[system.nodes.indexOf(node)] ?? 0, system, false);
    case 'explicit':
      return byRules(system.nodes, system, (lists) => fullLists(lists, 1));
    case 'zones': {
      const enough =
        ({ zones, members }: ZoneRule): Enough =>
        (answering) =>
          system.zones.filter(
            ({ nodes }, zone) => nodes.filter((node) => answering.includes(node)).length >= (members[zone] ?? 0),
          ).length >= zones;
      const nodes = system.zones.flatMap((zone) => zone.nodes);
      return byRules(nodes, system, enough);
    }
    case 'grid': {
      const { rows, columns, fastColumns } = system;
      const nodes = numbered(rows * columns);
      const across = numbered(rows).map((_, row) => nodes.slice(row * columns, (row + 1) * columns));
      const down = numbered(columns).map((_, column) => nodes.filter((_node, place) => place % columns === column));
      const fast = fastColumns === null ? null : fullLists(down, fastColumns);
      return byRules(nodes, { phase1: fullLists(across, 1), classic: fullLists(down, 1), fast }, (rule) => rule);
    }
    case 'groups': {
      const weightOf = (node: string): number =>
        system.observers.includes(node) ? 0 : (system.weights[system.nodes.indexOf(node)] ?? 0);
      const counted = system.groups.map(({ nodes }) => nodes).filter((nodes) => sum(nodes, weightOf) > 0);
      const enough: Enough = (answering) => {
        const answered = (node: string): number => (answering.includes(node) ? weightOf(node) : 0);
        return 2 * counted.filter((nodes) => 2 * sum(nodes, answered) > sum(nodes, weightOf)).length > counted.length;
      };
      return { members: system.nodes, weightOf, phase1: enough, classic: enough, fast: null, sums: null };
    }
  }
}

type Phases<Rule> = Readonly<{ phase1: Rule; classic: Rule; fast: Rule | null }>;

function bySums(
  members: readonly string[],
  weightOf: JudgedSetting['weightOf'],
  needed: Phases<number>,
  areSizes: boolean,
): JudgedSetting {
  const { phase1, fast } = needed;
  return {
    ...byRules(members, needed, (weight) => (answering) => sum(answering, weightOf) >= weight),
    weightOf,
    sums: fast === null ? null : { phase1, fast, total: sum(members, weightOf), areSizes },
  };
}

function byRules<Rule>(members: readonly string[], rules: Phases<Rule>, enough: (rule: Rule) => Enough): JudgedSetting {
  return {
    members,
    weightOf: () => 1,
    phase1: enough(rules.phase1),
    classic: enough(rules.classic),
    fast: rules.fast === null ? null : enough(rules.fast),
    sums: null,
  };
}

function fullLists(lists: readonly (readonly string[])[], countMin: number): Enough {
  return (answering) => lists.filter((list) => list.every((node) => answering.includes(node))).length >= countMin;
}

/** The weight of some nodes. */
export function sum(nodes: readonly string[], weightOf: JudgedSetting['weightOf']): number {
  return nodes.reduce((total, node) => total + weightOf(node), 0);
}

function numbered(count: number): readonly string[] {
  return Array.from({ length: count }, (_, place) => `n${place + 1}`);
}
