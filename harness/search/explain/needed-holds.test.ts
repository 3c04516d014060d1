import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import type { Explained } from '#harness/report';
import { functionOfSite, type Hold, SITE } from '#simulator';
import { unanswered } from './answers.ts';
import { conclusion } from './conclusion.ts';
import type { Experimenter } from './experimenter.ts';
import { explanationWords } from './explanation-words.ts';
import { NeededHolds } from './needed-holds.ts';
import { withRace } from './race-conclusion.ts';
import type { RunHolds } from './run-holds.ts';
import { densePlan, modelLaboratory, on } from './testing/model-laboratory.ts';

const sites = Array.from({ length: 20 }, (_, at) => `f${at}@build:1`);

/** A run holds its sites in turn, five times each. */
function holdsOf({ races = [], holds }: RunPlan): RunHolds {
  const log = Array.from({ length: 5 }, () => (races === 'all' ? sites : races))
    .flat()
    .map((site, atMs): Hold => ({ site, node: 'n1', atMs, forMs: 1 }))
    .slice(0, holds?.most);
  const last = holds?.most === undefined ? undefined : log.at(-1);
  const watched = { traits: SITE.afterUnlock, others: [{ name: 'rival' }], related: null, sharesMemory: false };
  return {
    log,
    beforeSign: log.length,
    sites: [...new Set(log.map(({ site }) => site))],
    last: last === undefined ? null : { ...last, ...watched, stack: [{ name: functionOfSite(last.site) }] },
  };
}

/** `fails` gets the function of each hold of a run. */
async function explain(
  fails: (held: readonly string[], plan: RunPlan) => boolean,
  base: RunPlan = densePlan(),
): Promise<Explained> {
  const model = modelLaboratory((plan) => {
    const held = holdsOf(plan).log.map(({ site }) => functionOfSite(site));
    return fails(held, plan) ? 'fails' : 'passes';
  });
  const lab: Experimenter = {
    ...model,
    run: async (plan, question) => ({ ...(await model.run(plan, question)), holds: holdsOf(plan) }),
  };
  const found = await lab.run({ ...base, races: 'all' }, 'the first run');
  if (found.outcome !== 'fails') throw new Error('the run has not failed');
  const race = new NeededHolds(found, found.plan, lab);
  await race.find();
  const context = { found, isCutShort: false, lines: [], remedy: '' };
  return explanationWords(withRace(conclusion(unanswered(), context), race, context), context);
}

test('a race that needs one site is reduced to it, and its trigger names both threads', async () => {
  const explained = await explain((held) => held.includes('f13'));
  expect(explained).toMatchObject({ needs: ['race'], racing: ['f13'], gap: null });
  expect(explained.trigger?.text).toBe('a thread of n1 is delayed in f13, just after it has released a lock');
  expect(explained.trigger?.twins).toEqual([
    'Meanwhile another thread runs rival.',
    expect.stringMatching(/^Without this delay of 1 ms, /),
  ]);
  expect(explained.notNeeded).toEqual(['the thread delays at 19 other points']);
});

test('a race that needs two sites keeps both', async () => {
  const { racing } = await explain((held) => held.includes('f4') && held.includes('f13'));
  expect(racing?.toSorted()).toEqual(['f13', 'f4']);
});

test('a failure that needs no hold is no race', async () => {
  const { racing, notNeeded, trigger } = await explain(() => true);
  expect([racing, notNeeded, trigger]).toEqual([undefined, ['the thread delays'], null]);
});

test.each([
  ['alone', densePlan()],
  ['beside a kill', densePlan([on('kill', 'n1')])],
])('holds that fail with only one seed, %s, may have shifted the timing', async (_, base) => {
  const { racing, gap } = await explain((held, { seed }) => seed === base.seed && held.length > 3, base);
  expect([racing, gap]).toEqual([undefined, expect.stringContaining('may only have shifted the timing')]);
});

test('beside another fault, the last needed hold is named although no race was shown', async () => {
  const base = densePlan([on('kill', 'n1')]);
  const { gap } = await explain((held, { seed }) => seed === base.seed && held.length > 3, base);
  expect(gap).toMatch(/The last thread delay that the failure needs is on n1, in \w/);
});

test('a bug that one run without holds misses by chance is no race', async () => {
  const base = densePlan();
  const { racing } = await explain((held, { seed }) => seed !== base.seed || held.length > 0, base);
  expect(racing).toBeUndefined();
});
