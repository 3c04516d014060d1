import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { type Ease, parseEase } from '#harness/judge';
import { compareEase } from './compare-ease.ts';

const easeOf = (text: string): Ease => parseEase(text) ?? expect.unreachable(text);

test.each([
  ['2/2 after kill', '2/16 after kill', 'open'],
  ['6/6 after kill', '2/16 after kill', 'more often'],
  ['2/9 after kill', '2/16 after kill', 'alike'],
  ['12/12 after kill', '2/3 after kill', 'alike'],
  ['6/6 after pause', '2/16 after kill', 'alike'],
  ['6/6 after aimed kill', '2/16 after aimed kill', 'alike'],
  ['6/6 after wide kill', '2/16 after kill', 'alike'],
  ['6/6 after kill', '2/2 after wide kill', 'easier'],
  ['2/7 after kill', '2/2 after aimed kill', 'alike'],
  ['1/9 after kill', '2/2 after pause + kill', 'easier'],
  ['1/9 after kill', '1/9 after pause + kill', 'alike'],
  ['6/6 after kill + pause', '1/9 after pause + kill', 'alike'],
])('beside a failure in %s, one in %s makes it %s', (now, listed, answer) => {
  expect(compareEase(easeOf(now), easeOf(listed))).toBe(answer);
});

test.each([0.05, 0.25, 0.6])('a bug with the rate %d seldom seems to have become more frequent', (rate) => {
  const rng = seededRng(1);
  const withRun = ({ failed, tries, steps }: Ease): Ease => {
    const at = Array.from({ length: 8 }, () => rng.fraction() < rate).indexOf(true);
    return { failed: failed + Number(at >= 0), tries: tries + (at + 1 || 8), steps };
  };
  const measured = (): Ease => withRun(withRun({ failed: 0, tries: 0, steps: ['kill'] }));
  const entries = Array.from({ length: 2000 }, measured).filter(({ failed }) => failed > 0);
  const accused = entries.filter((listed) => {
    let now = measured();
    while (compareEase(now, listed) === 'open') now = withRun(now);
    return compareEase(now, listed) !== 'alike';
  });
  expect(accused.length / entries.length).toBeLessThan(0.01);
});
