import { expect } from 'vitest';
import { isShort, test } from './testing/acceptance-test.ts';
import { benchmark } from './testing/benchmark.ts';

const names = isShort ? ['cas-own-value'] : [];

test('nine in ten stores that break a rule of Paxos get DO NOT', async ({ shell }) => {
  expect(await benchmark(shell, 'rules', ...names)).toMatch(/^batch 1: convicted [1-9]/m);
});

test('each broken store gives a wrong answer in its witness', async ({ shell }) => {
  expect(await benchmark(shell, 'rules', ...names, '--witnesses')).toMatch(/^batch 1: convicted (\d+) of \1,/m);
});
