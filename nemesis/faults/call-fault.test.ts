import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { plannedNeeds, plannedWords } from '../fault-plan.ts';
import { type FaultStep, scheduleOf } from '../fault-schedule.ts';
import { parseFaultSpecs } from '../fault-spec.ts';
import { planSchedule } from '../schedule.ts';

const nodes = ['n1', 'n2', 'n3'];

function schedule(text: string, seed = 1): readonly FaultStep[] {
  const specs = parseFaultSpecs(text, nodes);
  return planSchedule({ specs, nodes, timeLimitMs: 6, intervalMs: 1, rng: seededRng(seed) });
}

test('six windows of crash have every moment of every call, and the seed draws the counts', () => {
  const variants = schedule('crash').flatMap(({ plan }) => plannedWords(plan)[0]);
  expect(new Set(variants).size).toBe(6);
  expect(schedule('crash:after-sync@n1', 1)).toEqual(schedule('crash:after-sync@n1', 1));
  expect(schedule('crash:after-sync@n1', 1)).not.toEqual(schedule('crash:after-sync@n1', 2));
});

test('a kill after a delay hits the same nodes, before a delayed call', () => {
  const rule = { call: 'write', files: '*.wal' };
  expect(schedule('delay:write=*.wal+kill@n2')[0]?.plan).toMatchObject({
    fault: {
      kind: 'delay',
      nodes: ['n2'],
      ending: 'kill',
      rules: [
        { ...rule, outcome: 'halt-before' },
        { ...rule, outcome: 'run', nth: 1 },
      ],
    },
  });
});

test('a kill of another node is an ordinary overlap', () => {
  expect(schedule('delay@n1+kill@n2')[0]?.plan).toMatchObject({
    parts: [{ fault: { kind: 'delay', ending: null } }, { fault: { kind: 'kill', nodes: ['n2'] } }],
  });
});

test('only a crash with a power failure needs disks', () => {
  expect([...plannedNeeds(scheduleOf(schedule('crash')))]).toEqual(['calls']);
  expect([...plannedNeeds(scheduleOf(schedule('power@leader+crash')))]).toEqual(['calls', 'disks', 'data']);
});

test.each([
  ['kill=wal', 'only delay, crash and error take =FILES'],
  ['crash=@n1', 'name the files after "="'],
  ['error:rename', 'unknown error fault "rename"'],
  ['crash@one+power@all', 'give only one target'],
  ['crash+pause', 'cannot hit the same node'],
])('%s is refused', (text, sentence) => {
  expect(() => parseFaultSpecs(text, nodes)).toThrow(sentence);
});
