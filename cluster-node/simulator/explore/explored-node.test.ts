import { describe, expect, it } from 'vitest';
import { paxosRules } from '#cluster-node';
import { seededRng } from '#foundation';
import type { ExploreScope } from './explore-scope.ts';
import { messagesThatChoose } from './explore-scope.ts';
import { clusterParts, ExploredNode } from './explored-node.ts';
import type { Arrival, LocalEvent } from './local-event.ts';

const scope: ExploreScope = {
  system: { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 },
  rules: paxosRules,
  rounds: [
    { node: 0, kind: 'fast' },
    { node: 1, kind: 'classic' },
  ],
  homes: [0, 1],
  numbers: null,
  crashes: 9,
  instances: 9,
  reduces: false,
  delivered: new Set(messagesThatChoose),
};
const parts = clusterParts(scope);

/** Everything that an exploration regards as the state of a node. */
function stateOf(node: ExploredNode): string {
  return JSON.stringify([node.describe(), node.describeDisk()]);
}

function explored(node: number, history: readonly LocalEvent[]): ExploredNode {
  const made = new ExploredNode(parts, node);
  for (const event of history) made.apply(event);
  return made;
}

describe('two nodes with equal descriptions', () => {
  it('react in the same way to every event, even with different histories', () => {
    const rng = seededRng(7);
    const pool: (Arrival & { readonly to: number })[] = [];
    const met = new Map<string, LocalEvent[]>();
    let compared = 0;
    for (let walk = 0; walk < 40; walk += 1) {
      pool.length = 0;
      const histories: LocalEvent[][] = [[], [], []];
      for (let step = 0; step < 25; step += 1) {
        const node = rng.int(0, 2);
        const history = histories[node] ?? [];
        const pending = pool.filter(({ to }) => to === node);
        const entry = pending[rng.int(0, Math.max(0, pending.length - 1))];
        const event = eventFor(rng.int(0, 11), entry);
        const before = explored(node, history);
        const key = `${node} ${stateOf(before)}`;
        const twin = met.get(key);
        const sentBefore = before.sent.length;
        before.apply(event);
        const reported = before.sent.slice(sentBefore);
        if (twin === undefined) met.set(key, [...history]);
        else if (JSON.stringify(twin) !== JSON.stringify(history)) {
          const other = explored(node, twin);
          const otherReported = other.sent.length;
          other.apply(event);
          expect(stateOf(other)).toBe(stateOf(before));
          expect(other.sent.slice(otherReported)).toEqual(reported);
          compared += 1;
        }
        history.push(event);
        for (const { to, message } of reported) pool.push({ from: node, to, message });
      }
    }
    expect(compared).toBeGreaterThan(50);
  });
});

function eventFor(draw: number, entry: Arrival | undefined): LocalEvent {
  if (draw === 0) return { kind: 'crash' };
  if (draw === 1) return { kind: 'begin-round', roundKind: 'fast', number: null };
  if (draw === 2) return { kind: 'begin-round', roundKind: 'classic', number: null };
  if (draw === 3 || entry === undefined) return { kind: 'command', heard: [] };
  return { kind: 'deliver', arrivals: [{ from: entry.from, message: entry.message }] };
}
