import { expect, test } from 'vitest';
import { type Case, cases } from './cases.ts';
import { chooseTurn, turnOfDay } from './choose-turn.ts';

const caseOf = (name: string, seconds: number): Case => ({ name, seconds, kind: 'computing', subject: '' });

test.each([1, 5, 21, 22, 35])('each of %i cases comes first once in as many turns, while the time varies', (length) => {
  const all = Array.from({ length }, (_, place) => caseOf(`case-${place}`, 100 - place));
  const firsts = all.map(
    (_, day) =>
      chooseTurn(all, { number: 20_000 + day, leftSeconds: 100 + (day % 3) * 90, missingPrograms: [] }).chosen[0],
  );
  expect(new Set(firsts)).toEqual(new Set(all));
});

test.each([0, 30, 400, 900])(
  'with %i s, each turn fits and names all cases, and all that fit get a turn',
  (leftSeconds) => {
    const turns = cases.map((_, number) => chooseTurn(cases, { number, leftSeconds, missingPrograms: [] }));
    for (const { chosen, leftOut } of turns) {
      expect(chosen.reduce((sum, { seconds }) => sum + seconds, 0)).toBeLessThanOrEqual(leftSeconds);
      expect(chosen.length + leftOut.size).toBe(cases.length);
    }
    const fitting = cases.filter(({ seconds, dependsOn }) => seconds <= leftSeconds && dependsOn === undefined);
    expect(new Set(turns.flatMap(({ chosen }) => chosen))).toEqual(new Set(fitting));
  },
);

test('each case that is left out has its reason', () => {
  const all = [
    ...[60, 50, 40, 101, 901].map((seconds) => caseOf(`takes ${seconds}`, seconds)),
    { ...caseOf('lucky', 0), dependsOn: 'luck' },
    { ...caseOf('emulated', 0), programs: ['cc', 'qemu'] },
  ];
  const { leftOut } = chooseTurn(all, { number: 0, leftSeconds: 100, missingPrograms: ['qemu'] });
  expect(Object.fromEntries([...leftOut].map(([{ name }, reason]) => [name, reason]))).toEqual({
    'takes 50': 'Waiting for another turn',
    'takes 101': 'Waiting for a turn with more time',
    'takes 901': 'Never, because no turn has more than 900 s',
    lucky: 'Never, because the result depends on luck',
    emulated: 'This machine lacks qemu',
  });
});

test('each day has the next turn', () => {
  expect(['2026-12-31', '2027-01-01', '2027-02-30', '2027', ''].map(turnOfDay)).toEqual([
    20_818,
    20_819,
    null,
    null,
    null,
  ]);
});
