import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { RunPlan } from '#harness/plan';
import { equalNodes as inOneRole } from '#nemesis';
import { avoidedScenes, avoiding } from '../avoidance.ts';
import { equalNodes, recastScenes } from './scene-plan.ts';

test('only nodes with the same part in the quorums swap their names', () => {
  const hasFirstAndOther = (set: number): boolean => set % 2 === 1 && set > 1;
  const quorums = { nodes: 3, isPhase1: hasFirstAndOther, isClassic: hasFirstAndOther, isFast: () => false };
  const groups = equalNodes(['n1', 'n2', 'n3'], quorums);
  const plays = recastScenes({ steps: [{ kind: 'kill', nodes: ['n1', 'n2'] }] }, 30, groups, seededRng(1));
  const victims = plays.map(({ steps: [step] }) => step?.kind === 'kill' && step.nodes.join());
  expect(new Set(victims)).toEqual(new Set(['n1,n2', 'n1,n3']));
});

test.each([
  ['power', { plan: { scenes: { ending: 'kill' } } }],
  ['restart', { plan: { scenes: { ending: null } } }],
  ['link', { plan: { scenes: { ending: 'power' } } }],
  ['network', { isMuted: true }],
])('a hunt avoids only the scenes of the sort %s', (sort, wanted) => {
  const scenes = { seed: 1, count: 1, ending: 'power' } as const;
  const drawn: Partial<RunPlan> = {
    ...inOneRole(['n1']),
    nemesis: 'quorum:scenes',
    declaredFaults: [],
    schedule: {
      kind: 'scenes',
      steps: [{ atMs: 0, healAfterMs: 1, plan: { on: 'quorums', choice: { variant: 'scenes' }, order: [], scenes } }],
    },
  };
  const [step] = avoiding(drawn as RunPlan, [avoidedScenes(['network', sort])]).schedule.steps;
  expect(step).toMatchObject(wanted);
  expect(/troubles(?!.*repeats)/.test(JSON.stringify(step))).toBe(sort === 'link');
  expect(step?.isMuted === true).toBe(sort === 'network');
});
