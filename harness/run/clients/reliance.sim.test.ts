import { expect, test } from 'vitest';
import { type Sabotage, sabotagedRun } from '../../judge/testing/sabotaged-run.ts';

const options = { seed: '1', nodes: '3', nemesis: 'kill@n3', nemesisInterval: '2', timeLimit: '2', rate: '5' };
const reliance = { by: 'pause', keepsData: true } as const;

/** n3 is of no use whenever another node is paused. */
const fault: Sabotage['fault'] = (one) => (one.kind === 'pause' ? { ...one, nodes: [...one.nodes, 'n3'] } : one);

test('a run finds a node on which the cluster cannot rely, and takes its wait for no other outage', async () => {
  const { judgement } = await sabotagedRun('register', options, { fault, plan: { reliance } });
  expect(judgement.findings.map(({ sentence }) => sentence)).toContainEqual(
    expect.stringMatching(/^n3 has not recovered: with n\d paused, n\d and n3 took no write for 30 s/),
  );
  expect(judgement.facts.outages).toMatchObject({ withoutWrites: null, silentNodes: [] });
  expect(judgement.facts.ops.invoked).toBeLessThan(400);
});

test('a run takes no node away from a system that does not say how many it needs', async () => {
  const { judgement } = await sabotagedRun('register', options, { fault });
  expect(judgement.findings.map(({ sentence }) => sentence).join()).not.toContain('n3 has not recovered');
  expect(judgement.facts.failedReliances).toBeUndefined();
});

test('the pauses of the test are in the facts, and count as no window', async () => {
  const { facts, verdict } = (await sabotagedRun('register', options, { plan: { reliance } })).judgement;
  expect(verdict).toBe('valid');
  expect(facts.addedFaults).toContainEqual(expect.objectContaining({ purpose: 'recovery', name: 'pause' }));
  expect(facts.windows.map(({ kind }) => kind)).toEqual(['kill']);
  expect(facts.coverage.filter(({ kind, effective }) => kind === 'pause' && effective > 0)).toEqual([]);
});

test('an experiment can leave the pauses out', async () => {
  const plan = { reliance: { ...reliance, isMuted: true } };
  const { facts, verdict } = (await sabotagedRun('register', options, { fault, plan })).judgement;
  expect([verdict, facts.addedFaults]).toEqual(['valid', []]);
});
