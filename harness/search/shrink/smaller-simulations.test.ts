import { expect, test } from 'vitest';
import { preparePaxosRun } from '#cluster-node/system';
import type { RunPlan } from '#harness/plan';
import { type SimulationClues, smallerSimulations } from './smaller-simulations.ts';

const planOf = (timeLimit: string): RunPlan =>
  preparePaxosRun('register', { seed: '1', nemesis: 'kill@n4', timeLimit });
const issued = Array.from({ length: 30 }, (_, at) => ({
  op: { atMs: at * 100, client: at % 3, node: `n${(at % 3) + 1}`, f: 'write', key: `r${at % 2}`, value: at },
  process: at % 3,
  isBlamed: at === 10 || at === 20,
}));
const clues: SimulationClues = {
  issued,
  warmUpMs: 1050,
  blamedWindows: [],
  suspect: 2,
  leaders: ['n2', 'n4'],
  isListable: true,
  resize: () => null,
};

test('the window of the violation moves to the start, where it hits the first leader if it had hit a later one', () => {
  const [first] = smallerSimulations(planOf('30'), clues);
  expect(first?.change).toBe('only window 3 of 3, kill n2');
  expect(first?.one).toMatchObject({ timeLimitMs: 10_000, schedule: { steps: [{ atMs: 0 }] } });
});

test('the first list has the operations of the violation, at their times', () => {
  const [first] = smallerSimulations(planOf('10'), clues);
  expect(first?.one).toMatchObject({ warmUpMs: 1050, operations: [{ atMs: 1000 }, { atMs: 2000 }] });
});

test('operations that depend on each other are never listed', () => {
  const plans = [...smallerSimulations(planOf('30'), { ...clues, isListable: false })];
  expect(plans.map(({ change }) => change)).toContain('25 operations a second');
  expect(plans.filter(({ one }) => one.operations !== undefined)).toEqual([]);
});

test('each operation of a short list is removed once by itself', () => {
  const operations = issued.slice(0, 7).map(({ op }) => op);
  const plans = [...smallerSimulations({ ...planOf('10'), operations }, { ...clues, issued: issued.slice(0, 7) })];
  const lists = plans.map(({ one }) => one.operations);
  for (const place of operations.keys()) expect(lists).toContainEqual(operations.toSpliced(place, 1));
});
