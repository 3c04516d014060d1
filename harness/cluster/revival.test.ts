import { expect, test } from 'vitest';
import { progressIn, Revival } from './revival.ts';

test('the most up-to-date node starts first, once all nodes have reported', () => {
  const revival = new Revival(['n1', 'n2', 'n3']);
  revival.tell('n1', 7);
  revival.tell('n3', 12);
  expect([revival.awaits('n1'), revival.awaits('n2'), revival.first]).toEqual([false, true, null]);
  revival.tell('n2', 9);
  expect(revival.first).toBe('n3');
});

test('ties between equally up-to-date nodes are broken by name', () => {
  const revival = new Revival(['n2', 'n1']);
  revival.tell('n2', 5);
  revival.tell('n1', 5);
  expect(revival.first).toBe('n1');
});

test.each([
  ['12\n', 12],
  ['looking ...\n 4711 \n', 4711],
  ['-1', -1],
  ['cannot open the data\n', -1],
  ['', -1],
])('%j is parsed as %i', (printed, progress) => {
  expect(progressIn(printed)).toBe(progress);
});
