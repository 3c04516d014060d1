import { expect, test } from 'vitest';
import { caseNames } from './case-files.ts';
import { budgetSeconds, rota, turnOf } from './rota.ts';

const turns = Array.from({ length: 32 }, (_, index) => turnOf(index.toString(16).padStart(8, '0').padEnd(40, 'f')));

test('every case of the rota exists, and gets its turn', () => {
  expect(caseNames()).toEqual(expect.arrayContaining(Object.keys(rota)));
  expect(new Set(turns.flat())).toEqual(new Set(Object.keys(rota)));
});

test('every turn has several cases, and stays within the budget', () => {
  for (const turn of turns) {
    expect(turn.length).toBeGreaterThan(1);
    expect(turn.reduce((sum, name) => sum + (rota[name] ?? 0), 0)).toBeLessThanOrEqual(budgetSeconds);
  }
});
