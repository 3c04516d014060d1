import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { parseWhen, type When } from '../dense/cue.ts';
import { faultOnLeader } from '../fault-plan.ts';
import type { FaultStep } from '../fault-schedule.ts';
import { parseFaultSpecs } from '../fault-spec.ts';
import { grudgeLinks } from '../grudge.ts';
import { planSchedule } from '../schedule.ts';

const nodes = ['n1', 'n2', 'n3'];

function schedule(text: string, when: When | null = null, seed = 1): readonly FaultStep[] {
  const specs = parseFaultSpecs(text, nodes);
  return planSchedule({ specs, nodes, when, timeLimitMs: 60_000, intervalMs: 1000, rng: seededRng(seed) });
}

function linksOf({ plan }: FaultStep, leader = 'n1'): readonly string[] {
  const fault = plan.on === 'leader' ? faultOnLeader(plan, nodes, leader) : plan.on === 'nodes' ? plan.fault : null;
  return fault?.kind === 'connection' ? grudgeLinks(fault.links).map(({ from, to }) => `${from}>${to}`) : [];
}

test('a named link is the only one that is hit', () => {
  expect(new Set(schedule('connection@n3>n1').flatMap((step) => linksOf(step)))).toEqual(new Set(['n3>n1']));
});

test('a fault on the leader hits only its links: one, or up to all', () => {
  const links = schedule('connection:hold@leader').map((step) => linksOf(step, 'n2'));
  expect(new Set(links.map(({ length }) => length))).toEqual(new Set([1, 2, 4]));
  for (const link of links.flat()) expect(link).toContain('n2');
});

test('some dense episodes hold the data of the leader until it has been removed', () => {
  const steps = [1, 2, 3, 4, 5, 6, 7, 8].flatMap((seed) => schedule('connection,pause', parseWhen('any', {}), seed));
  const releases = steps.flatMap((step, at) =>
    step.episode === 'connection>pause' && step.untilStep === 1 && linksOf(step).some((link) => link.includes('n1'))
      ? [steps[at + 1]?.plan]
      : [],
  );
  const ofLeader = releases.filter(
    (plan) => plan?.on === 'nodes' && plan.fault.kind === 'pause' && plan.fault.nodes.includes('n1'),
  );
  expect(ofLeader.length).toBeGreaterThan(2);
});
