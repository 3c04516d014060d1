import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import { upgradeRequestNames } from './request-names.ts';

test.each([
  ['AUTH ann unknown-word', 'AUTH'],
  ['HELLO ann open-sesame', 'HELLO ann'],
  ['AUTH then PING', 'AUTH then PING'],
  ['SADD orders', 'SADD orders'],
])('a plan that waits for "%s" is stored with "%s"', (before, after) => {
  const planOf = (words: string) =>
    ({
      schedule: {
        kind: 'dense',
        when: `write,answer=api>db:${words}`,
        steps: [{ cue: { on: 'answer', text: `api>db:${words}` } }],
        episodes: `answer:kill:api:db:${words.replaceAll(' ', '+')}`,
      },
    }) as unknown as RunPlan;
  expect(upgradeRequestNames(planOf(before), { PASSWORD: 'open-sesame' })).toEqual(planOf(after));
});
