import { expect, test } from 'vitest';
import { troubleIn } from './observed.ts';

const unhealed = 'not everything was healed at the end:';

test.each([
  [
    `${unhealed} the change of n1 was not completed: no leader`,
    `${unhealed} remove n2: the change of n2 was not completed: 503`,
    true,
  ],
  ['n1 answered nothing for 20 s: 1 request failed', 'n2, n3 answered nothing for 9 s: 4 requests failed', true],
  [
    'n1 took no write during kill n2, although it was up',
    'n2 took no write between two faults, although it was up',
    true,
  ],
  [`${unhealed} the change of n1 was not completed: no leader`, `${unhealed} n1 did not start`, false],
  ['n1 ended by itself: out of memory', 'n1 ended by itself: bad checksum', false],
])('whether "%s" and "%s" are one kind of trouble: %s', (one, other, isSame) => {
  const [own, theirs] = [one, other].map((complaint) => troubleIn({ complaint, doubt: null })?.kind);
  expect(own === theirs).toBe(isSame);
});
