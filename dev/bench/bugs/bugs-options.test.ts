import { expect, test } from 'vitest';
import { parseBugsOptions } from './bugs-options.ts';
import { bugNames } from './planted-store.ts';
import { readScore } from './score-file.ts';

test('the default is three minutes for each bug, and names select', () => {
  expect(parseBugsOptions([])).toMatchObject({
    cases: bugNames().map((name) => ({ name })),
    scoring: null,
    limit: { clock: 'wall', seconds: 180 },
    seeds: [1],
    huntArgs: ['--workers=1', '--no-explain'],
  });
  expect(parseBugsOptions(['3', 'none', '--time-limit', '20s', '--seed', '7,100'])).toMatchObject({
    cases: [{ name: '3' }, { name: 'none' }],
    limit: { seconds: 20 },
    seeds: [7, 100],
  });
});

test('a system replaces the planted bugs', () => {
  expect(
    parseBugsOptions('--system a.yaml --set a=b --workload set --cpu-limit 1m --workers 2 --explain'.split(' ')),
  ).toMatchObject({
    cases: [],
    systems: ['a.yaml'],
    limit: { clock: 'cpu', seconds: 60 },
    huntArgs: ['--workers=2', '--set=a=b', '--workload=set'],
  });
});

test('with the score, a group selects only its rows, and a name may add one', () => {
  const namesOf = (...args: string[]): readonly string[] =>
    parseBugsOptions(args)
      .cases.map(({ name }) => name)
      .toSorted();
  const rows = Object.keys(readScore()).toSorted();
  expect(namesOf('--score')).toEqual(rows);
  expect(namesOf('--renew', 'pull-requests')).toEqual(rows.filter((name) => name.startsWith('pr-')));
  expect(namesOf('--renew', 'pr-6')).toEqual(['pr-6']);
  expect(namesOf('pull-requests')).toContain('pr-6');
});

test.each([
  ['99', 'there is no case "99"; choose from 1, 2,'],
  ['--renew --seed 2', '--renew cannot be combined'],
  ['--checkout docs', '--checkout docs is not a checkout'],
  ['--cpu-limit 1 --time-limit 1', 'cannot be combined'],
])('%s is refused', (args, message) => {
  expect(() => parseBugsOptions(args.split(' '))).toThrow(message);
});
