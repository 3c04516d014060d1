import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { cells } from '../../cli/testing/crossed-checks.ts';
import { caseNames } from './case-files.ts';
import { isInPart, isPart, partCounts, type ScheduledTurn, scheduledTurns } from './schedule.ts';

test('the list that the workflow reads has a turn for every case, and fits into a matrix of GitHub', async () => {
  const { stdout } = await execa(process.execPath, [join(import.meta.dirname, 'main.ts'), '--turns']);
  const turns = JSON.parse(stdout) as readonly ScheduledTurn[];
  const files = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' });
  expect(new Set(turns.map(({ name }) => `${name}.acceptance.test.ts`))).toEqual(
    new Set(files.filter((file) => file.includes('.acceptance.'))),
  );
  expect(turns.length).toBeLessThanOrEqual(256);
  expect(caseNames()).toEqual(expect.arrayContaining(Object.keys(partCounts)));
});

test('every cell of the crossed table has exactly one turn', () => {
  const turns = scheduledTurns().filter(({ name }) => name === 'crossed-checks');
  const counts = cells.map((_, index) => turns.filter(({ part }) => isInPart(index, part)).length);
  expect(new Set(counts)).toEqual(new Set([1]));
});

test('a part counts from 1 to the number of parts', () => {
  expect(['1/1', '8/8', '0/8', '9/8', '1/0', '2', ''].filter(isPart)).toEqual(['1/1', '8/8']);
});
