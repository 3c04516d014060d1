import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { parseWhen, type When } from '../dense/cue.ts';
import { faultOnLeader, plannedWords } from '../fault-plan.ts';
import { parseFaultSpecs } from '../fault-spec.ts';
import { grudgeLinks } from '../grudge.ts';
import { type FaultStep, planSchedule } from '../schedule.ts';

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

test('some dense episodes hold one link of the leader until it has been replaced', () => {
  const steps = [1, 2, 3, 4, 5, 6, 7, 8].flatMap((seed) => schedule('connection,pause', parseWhen('any', {}), seed));
  const isInPair = (at: number): boolean =>
    steps.findLast(({ episode }, index) => index <= at && episode !== undefined)?.episode?.includes('>') === true;
  const holds = steps.flatMap((step, at) =>
    step.untilStep !== undefined && linksOf(step).length > 0 && !isInPair(at)
      ? [{ step, release: steps[at + step.untilStep] }]
      : [],
  );
  expect(holds.length).toBeGreaterThan(2);
  for (const { step, release } of holds) {
    expect([step.aim, linksOf(step)]).toEqual(['leader', [expect.stringContaining('n1')]]);
    expect(plannedWords(step.plan)).not.toContain('connection:reset');
    expect(release?.cue?.on).toMatch(/^(leader-change|write)$/);
  }
});
