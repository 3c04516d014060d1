import { expect, test } from 'vitest';
import { stepsWithRest } from './testing/documented-rest.ts';

test.each([
  ['', 'list', 1],
  ['<!-- not run: it takes an hour -->', 'hunt', 1],
  ['<!-- not run: it needs a cluster -->', 'hunt', 0],
  ['', 'findings etcd-stale-reads', 0],
])('after "%s", the command "%s" gets %i weekly turns of its own', (comment, words, turns) => {
  const content = [comment, '```', `npx ballotproof ${words}`, '```'].join('\n');
  expect(stepsWithRest('a.md', content)).toHaveLength(turns);
});
