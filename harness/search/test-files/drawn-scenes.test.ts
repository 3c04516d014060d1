import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { drawSceneOfKind, NamedQuorums, sceneKinds } from '#nemesis';
import { nodeNames, type QuorumSystem, quorumFamily, withFrontNodes } from '#quorums';
import { sizes } from '../../../rollout/certify/testing/sizes.ts';
import { readSceneStep, writtenSceneStep } from './written-scene.ts';

const systems: Readonly<Record<string, QuorumSystem>> = {
  ...Object.fromEntries(['1/1/1/1', '2/2/1', '3/2/2/3', '5/4/2/4'].map((setting) => [setting, sizes(setting)])),
  grid: { kind: 'grid', rows: 2, columns: 3, fastColumns: 2 },
  weights: { kind: 'weighted', nodes: ['n1', 'n2', 'n3', 'n4'], weights: [3, 1, 1, 0], phase1: 3, classic: 3, fast: 4 },
};

const casts = Object.entries(systems).flatMap(([name, system]) =>
  [0, 1, 2].map((proposers) => ({ name, system, proposers })),
);

test.each(casts)(
  'a test file can express each kind of scene for $name and $proposers nodes that only propose',
  ({ system, proposers }) => {
    const nodes = [...['p1', 'p2'].slice(0, proposers), ...nodeNames(system)];
    const quorums = new NamedQuorums(nodes, withFrontNodes(quorumFamily(system), proposers));
    const rng = seededRng(1);
    for (const hasLeader of [true, false])
      for (const ending of ['power', null] as const) {
        const draws = { seed: 1, count: 1, ending };
        const steps = sceneKinds(draws, { quorums, hasLeader }).flatMap((kind) => {
          const leader = hasLeader ? rng.pick(quorums.frontNodes) : null;
          return drawSceneOfKind(kind, draws, { quorums, leader, tripsSeen: [] }, rng).steps;
        });
        const cast = { nodes, clientNodes: quorums.frontNodes, hasLeader };
        expect(steps.map((step) => readSceneStep(writtenSceneStep(step), cast))).toEqual(
          steps.map((step) => (step.kind === 'turn' ? { ...step, stops: step.stops || undefined } : step)),
        );
        expect(steps.some(({ kind }) => kind === 'kill' || kind === 'power')).toBe(ending !== null);
      }
  },
);

test('a test file can express an election, and wrong groups are refused', () => {
  const nodes = ['n1', 'n2', 'n3'];
  const cast = { nodes, clientNodes: nodes, hasLeader: true };
  const step = { kind: 'elect', groups: [['n2', 'n1'], ['n3']], writes: true } as const;
  expect(readSceneStep(writtenSceneStep(step), cast)).toEqual(step);
  expect(() => readSceneStep({ elect: 'n1 n2 / n2' }, cast)).toThrow('only one group');
  expect(() => readSceneStep({ elect: 'n1 /' }, cast)).toThrow('begin each group');
  expect(() => readSceneStep({ elect: 'n1' }, { ...cast, hasLeader: false })).toThrow(
    'needs a definition with "leader"',
  );
});
