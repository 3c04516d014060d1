import { expect, test } from 'vitest';
import { evidenceOfVerdict } from '#harness/judge';
import type { HuntedPlan } from '../runs/hunt-runs.ts';
import { nothingTried } from '../runs/tried.ts';
import { HuntWorlds } from './hunt-worlds.ts';

const real = { environment: 'docker', kinds: ['kill'], listed: [], asked: [], workloads: ['register'] };
const simulated = { ...real, environment: 'sim', kinds: ['kill', 'stall'] };

function run(environment: string, faults: Readonly<Record<string, number>>, verdict: 'valid' | 'unknown' = 'valid') {
  const evidence = evidenceOfVerdict({ verdict, sentence: '' });
  return { environment, one: {}, evidence, tried: { ...nothingTried, faults } } as HuntedPlan;
}

const lacks = ({ evidence }: HuntWorlds) => evidence.wanted.map(({ subject, isRequired }) => [subject, isRequired]);

test('simulated runs do not make up for real nodes, and the faults that only they had are named', () => {
  const worlds = new HuntWorlds(real, simulated);
  worlds.add(run('sim', { kill: 1, stall: 1 }));
  worlds.add(run('docker', { kill: 1, stall: 1 }, 'unknown'));
  expect(lacks(worlds)).toEqual([['part:nodes in containers', true]]);
  worlds.add(run('docker', { kill: 1 }));
  expect(lacks(worlds)[0]).toEqual(['part:nodes in containers', true]);
  worlds.add(run('docker', { kill: 1 }));
  expect(lacks(worlds)).toEqual([['part:on real nodes: stall', false]]);
});

test('without the simulator, a hunt owes only what real nodes can make, and says why', () => {
  const worlds = new HuntWorlds(real, simulated);
  worlds.add(run('docker', { kill: 1 }));
  expect([worlds.offer.kinds, worlds.hasAllRuns(1)]).toEqual([['kill', 'stall'], false]);
  worlds.giveUpSimulator('it uses io_uring');
  expect([worlds.offer.kinds, worlds.hasAllRuns(1)]).toEqual([['kill'], true]);
  expect(worlds.evidence.wanted).toMatchObject([{ isRequired: false, why: 'it uses io_uring' }]);
});
