import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { ClockMode } from '#interfaces';
import { parseWhen } from './dense/cue.ts';
import { type FaultPlan, faultOnLeader, kindsIn, plannedWords } from './fault-plan.ts';
import type { FaultStep } from './fault-schedule.ts';
import { parseFaultSpecs } from './fault-spec.ts';
import { planSchedule } from './schedule.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];

describe('a schedule', () => {
  test('has one window per interval: the fault lasts for the first half', () => {
    expect(schedule('kill').map(({ atMs, healAfterMs }) => [atMs, healAfterMs])).toEqual([
      [0, 5_000],
      [10_000, 5_000],
      [20_000, 5_000],
      [30_000, 5_000],
      [40_000, 5_000],
      [50_000, 5_000],
    ]);
  });

  test('depends only on the seed', () => {
    expect(schedule('partition,kill,pause', 7)).toEqual(schedule('partition,kill,pause', 7));
    expect(schedule('partition,kill,pause', 7)).not.toEqual(schedule('partition,kill,pause', 8));
  });

  test('uses each requested kind, first alone and then also with another one that can overlap', () => {
    fc.assert(
      fc.property(fc.nat(), (seed) => {
        const kinds = schedule('partition,kill,pause', seed).map(({ plan }) => kindsIn(plan));
        expect(kinds.slice(0, 3).map(String).toSorted()).toEqual(['kill', 'partition', 'pause']);
        expect(kinds.slice(3).map(({ length }) => length)).toEqual([1, 2, 1]);
        expect(kinds[4]).toContain('partition');
        expect(new Set(kinds.slice(3).map(([first]) => first)).size).toBe(3);
      }),
    );
  });

  test('degrades only links between live nodes, whatever other faults hit the nodes', () => {
    fc.assert(
      fc.property(fc.nat(), fc.constantFrom('kill', 'power', 'pause'), (seed, kind) => {
        for (const { plan } of schedule(`${kind}+link`, seed)) {
          const faults =
            plan.on === 'overlap' ? plan.parts.flatMap((part) => (part.on === 'nodes' ? part.fault : [])) : [];
          const hit = faults.flatMap((fault) => ('nodes' in fault ? fault.nodes : []));
          const links = faults.flatMap((fault) => (fault.kind === 'link' ? Object.entries(fault.links) : []));
          expect(hit.length).toBeLessThan(3);
          expect(links.some(([to, from]) => !hit.includes(to) && from.some((node) => !hit.includes(node)))).toBe(true);
        }
      }),
    );
  });

  test('does not overlap faults that need the same processes', () => {
    expect(schedule('kill,pause', 7).every(({ plan }) => plan.on !== 'overlap')).toBe(true);
  });

  test('draws all variants that a correct node survives', () => {
    const variants = schedule('disk', 7, 400_000).map(({ plan }) => plannedWords(plan)[0]);
    expect(new Set(variants)).toEqual(new Set(['disk:full', 'disk:slow', 'disk:failing', 'disk:flipped', 'disk:torn']));
    expect(plannedWords(schedule('disk:short')[0]?.plan ?? expect.fail())).toEqual(['disk:short']);
  });

  test('begins each kind with a fault that leaves a majority', () => {
    fc.assert(
      fc.property(fc.nat(), (seed) => {
        const first = schedule('kill', seed)[0];
        expect(first?.plan.on !== 'nodes' || ['one', 'minority'].includes(first.plan.target ?? '')).toBe(true);
      }),
    );
  });

  test('uses every target before it repeats one', () => {
    const targets = schedule('kill', 7)
      .slice(0, 5)
      .map(({ plan }) => (plan.on === 'nodes' ? plan.target : plan.on));
    expect(new Set(targets)).toEqual(new Set(['one', 'minority', 'majority', 'all', 'leader']));
  });

  test('uses every partition shape', () => {
    const steps = schedule('partition', 7, 200_000);
    expect(new Set(steps.map(({ plan }) => shapeOf(plan)))).toEqual(
      new Set(['isolate', 'halves', 'random-halves', 'ring', 'bridge', 'deaf', 'mute', 'clients']),
    );
  });

  test('uses only the requested shape and target', () => {
    for (const { plan } of schedule('partition:deaf@n3')) {
      expect(plan).toEqual({
        on: 'nodes',
        target: 'n3',
        fault: { kind: 'partition', variant: 'deaf', grudge: { n3: ['n1', 'n2', 'n4', 'n5'] } },
      });
    }
  });

  test('uses all clock faults that the clock mode of the nodes permits', () => {
    const variants = (clockMode: ClockMode) => {
      const specs = parseFaultSpecs('clock', nodes);
      const request = { nodes, timeLimitMs: 200_000, intervalMs: 10_000, rng: seededRng(7) };
      return new Set(planSchedule({ ...request, specs, clockMode }).map(({ plan }) => clockVariantOf(plan)));
    };
    expect(variants('wall')).toEqual(new Set(['bump', 'back', 'strobe']));
    expect(variants('rate')).toEqual(new Set(['rate']));
  });

  test('rejects a clock fault that needs another clock mode', () => {
    expect(() => schedule('clock:rate')).toThrow('"clock:rate" is impossible in a cluster of 5 nodes.');
  });

  test('gives a target only to shapes that take one', () => {
    for (const { plan } of schedule('partition@leader')) expect(plan.on).toBe('leader');
  });

  test('draws the number of nodes that the target requires', () => {
    const sizes = (spec: string) => schedule(spec).map(({ plan }) => killedBy(plan)?.length);
    expect(new Set(sizes('kill@one'))).toEqual(new Set([1]));
    expect(new Set(sizes('kill@minority'))).toEqual(new Set([2]));
    expect(new Set(sizes('kill@majority'))).toEqual(new Set([3]));
    expect(new Set(sizes('kill@all'))).toEqual(new Set([5]));
  });

  test('is empty without faults', () => {
    expect(schedule('none')).toEqual([]);
  });

  test('is rejected if there are fewer windows than faults', () => {
    expect(() => schedule('partition,kill,pause', 7, 29_000)).toThrow(
      '29 s is enough for 2 windows of 10 s, too few for 3 faults (partition, kill, pause); raise --time-limit to 30 s or lower --nemesis-interval.',
    );
  });

  test('is rejected if no shape fits the cluster', () => {
    const request = { nodes: ['n1'], timeLimitMs: 10_000, intervalMs: 10_000, rng: seededRng(7) };
    const specs = parseFaultSpecs('partition:halves', nodes);
    expect(() => planSchedule({ ...request, specs })).toThrow(
      '"partition:halves" is impossible in a cluster of 1 node.',
    );
  });
});

test('a clock fault on the leader uses the skew from its plan', () => {
  const skew = { kind: 'rate', rate: 1.07 } as const;
  expect(faultOnLeader({ on: 'leader', kind: 'clock', variant: 'rate', skew }, nodes, 'n4')).toEqual({
    kind: 'clock',
    variant: 'rate',
    skews: { n4: skew },
  });
});

test('a plan on the leader becomes a fault on the current leader', () => {
  expect(faultOnLeader({ on: 'leader', kind: 'kill' }, nodes, 'n4')).toEqual({ kind: 'kill', nodes: ['n4'] });
  expect(faultOnLeader({ on: 'leader', kind: 'partition', variant: 'deaf' }, ['n1', 'n2'], 'n2')).toEqual({
    kind: 'partition',
    variant: 'deaf',
    grudge: { n2: ['n1'] },
  });
});

test.each([
  ['link:loss=20', { lost: 0.2 }],
  ['link:duplicate=0.5%@n1>n2', { repeated: 0.005 }],
  ['link:reorder=100@leader+kill', { reordered: 1 }],
])('every link fault of %s has the chosen rate, in a dense schedule too', (list, trouble) => {
  const specs = parseFaultSpecs(list, nodes);
  const dense = planSchedule({
    specs,
    nodes,
    when: parseWhen('any', {}),
    timeLimitMs: 60_000,
    intervalMs: 1000,
    rng: seededRng(1),
  });
  for (const steps of [schedule(list), dense]) {
    const troubles = JSON.stringify(steps).match(/(?<="trouble":){.*?}/g);
    expect(new Set(troubles)).toEqual(new Set([JSON.stringify(trouble)]));
  }
});

function schedule(list: string, seed = 7, timeLimitMs = 60_000): readonly FaultStep[] {
  const specs = parseFaultSpecs(list, nodes);
  return planSchedule({ specs, nodes, timeLimitMs, intervalMs: 10_000, rng: seededRng(seed) });
}

function shapeOf(plan: FaultPlan): string | undefined {
  if (plan.on === 'quorums' || plan.on === 'overlap') return undefined;
  if (plan.on === 'leader') return plan.kind === 'partition' ? plan.variant : undefined;
  return plan.fault.kind === 'partition' ? plan.fault.variant : undefined;
}

function clockVariantOf(plan: FaultPlan): string | undefined {
  if (plan.on === 'quorums' || plan.on === 'overlap') return undefined;
  if (plan.on === 'leader') return plan.kind === 'clock' ? plan.variant : undefined;
  return plan.fault.kind === 'clock' ? plan.fault.variant : undefined;
}

function killedBy(plan: FaultPlan): readonly string[] | undefined {
  return plan.on === 'nodes' && plan.fault.kind === 'kill' ? plan.fault.nodes : undefined;
}
