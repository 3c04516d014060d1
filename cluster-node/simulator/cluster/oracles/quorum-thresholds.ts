import { assertNever } from '#foundation';
import { nodeNames, type QuorumSystem, type ZoneRule } from '#quorums';

/** The quorums of phase 1, and those of phase 2 by kind of round. */
export type QuorumKind = 'phase1' | 'classic' | 'fast';

/** A set of nodes reaches a threshold if their `weights`, by node index, add up to `least`. */
export type Threshold = Readonly<{ weights: readonly number[]; least: number }>;

/** A set of nodes holds a quorum if it reaches `needed` of the `thresholds`. */
export type QuorumThresholds = Readonly<{ needed: number; thresholds: readonly Threshold[] }>;

const never: QuorumThresholds = { needed: 1, thresholds: [] };

/**
 * The quorums of `system` in one form for all kinds of systems. It shares no code with `QuorumFamily`, so the oracles can detect bugs in a
 * family. protocol.md 3.3.
 */
export function quorumThresholds(system: QuorumSystem): Readonly<Record<QuorumKind, QuorumThresholds>> {
  const names = nodeNames(system);
  const among = (members: readonly string[], least = new Set(members).size): Threshold => ({
    weights: names.map((name) => Number(members.includes(name))),
    least,
  });
  switch (system.kind) {
    case 'cardinality':
    case 'weighted': {
      const weights = system.kind === 'weighted' ? system.weights : names.map(() => 1);
      const reaching = (least: number | null): QuorumThresholds =>
        least === null ? never : { needed: 1, thresholds: [{ weights, least }] };
      return { phase1: reaching(system.phase1), classic: reaching(system.classic), fast: reaching(system.fast) };
    }
    case 'grid': {
      const lines = (count: number, lineOf: (node: number) => number): readonly Threshold[] =>
        Array.from({ length: count }, (_, line) => among(names.filter((__, node) => lineOf(node) === line)));
      const columns = lines(system.columns, (node) => node % system.columns);
      return {
        phase1: { needed: 1, thresholds: lines(system.rows, (node) => Math.floor(node / system.columns)) },
        classic: { needed: 1, thresholds: columns },
        fast: system.fastColumns === null ? never : { needed: system.fastColumns, thresholds: columns },
      };
    }
    case 'explicit': {
      const oneOf = (quorums: readonly (readonly string[])[]): QuorumThresholds => ({
        needed: 1,
        thresholds: quorums.map((quorum) => among(quorum)),
      });
      return { phase1: oneOf(system.phase1), classic: oneOf(system.classic), fast: oneOf(system.fast ?? []) };
    }
    case 'zones': {
      const across = (rule: ZoneRule | null): QuorumThresholds =>
        rule === null
          ? never
          : { needed: rule.zones, thresholds: system.zones.map(({ nodes }, zone) => among(nodes, rule.members[zone])) };
      return { phase1: across(system.phase1), classic: across(system.classic), fast: across(system.fast) };
    }
    case 'groups': {
      const thresholds = system.groups.flatMap(({ nodes }) => {
        const all = names.map((name, node) => (nodes.includes(name) ? (system.weights[node] ?? 0) : 0));
        const total = all.reduce((sum, weight) => sum + weight, 0);
        const weights = names.map((name, node) => (system.observers.includes(name) ? 0 : (all[node] ?? 0)));
        return total === 0 ? [] : [{ weights, least: Math.floor(total / 2) + 1 }];
      });
      const quorums = { needed: Math.floor(thresholds.length / 2) + 1, thresholds };
      return { phase1: quorums, classic: quorums, fast: never };
    }
    default:
      return assertNever(system);
  }
}
