import { expect, test } from 'vitest';
import { comparisonTable } from './measure-results.ts';

test('a long measurement pushes no answer off the screen', () => {
  const row = { path: 'classic', survives: 1, killed: ['n1'], predicted: 'progress', agrees: false } as const;
  const lines = comparisonTable(['no write', 'very '.repeat(30)].map((measured) => ({ ...row, measured })));
  expect(lines.slice(1).map((line) => line.slice(0, 120).includes(' NO'))).toEqual([true, true]);
});
