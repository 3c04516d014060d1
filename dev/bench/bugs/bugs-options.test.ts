import { expect, test } from 'vitest';
import { parseBugsOptions } from './bugs-options.ts';
import { bugNames } from './planted-store.ts';

test('the default is three minutes for each bug, and names select', () => {
  expect(parseBugsOptions([])).toMatchObject({
    bugs: bugNames(),
    limit: { clock: 'wall', seconds: 180 },
    seeds: [1],
    huntArgs: ['--workers=1', '--no-explain'],
  });
  expect(parseBugsOptions(['3', 'none', '--time-limit', '20s', '--seed', '7,100'])).toMatchObject({
    bugs: ['3', 'none'],
    limit: { seconds: 20 },
    seeds: [7, 100],
  });
});

test('a system replaces the planted bugs', () => {
  expect(
    parseBugsOptions('--system a.yaml --set a=b --workload set --cpu-limit 1m --workers 2 --explain'.split(' ')),
  ).toMatchObject({
    bugs: [],
    systems: ['a.yaml'],
    limit: { clock: 'cpu', seconds: 60 },
    huntArgs: ['--workers=2', '--set=a=b', '--workload=set'],
  });
});

test.each([
  ['99', 'there is no bug "99"; choose from 1, 2,'],
  ['--checkout docs', '--checkout docs is not a checkout'],
  ['--cpu-limit 1 --time-limit 1', 'cannot be combined'],
])('%s is refused', (args, message) => {
  expect(() => parseBugsOptions(args.split(' '))).toThrow(message);
});
