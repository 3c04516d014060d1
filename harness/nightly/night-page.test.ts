import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { indexOfNights } from './night-page.ts';
import { after, file, last, type Night, passed, times } from './testing/made-nights.ts';

/** The page after these nights. */
function pageAfter(nights: readonly Night[], store = 'absent'): string {
  return indexOfNights(nights.map((_, at) => last(...nights.slice(0, at + 1))).toReversed(), store);
}

test('the page begins with the latest verdict, and names the last green commit', () => {
  const red: Night = ['c3', [after('kill')]];
  const page = pageAfter([['c1', [passed]], ['c2', [passed]], red]);
  expect(page).toMatch(
    /<h1><strong>RED<\/strong> 1 new finding\..*2027-01-11 02:00 UTC<\/a>\. It tested kv \(commit c2\)/s,
  );
  const anchor = page.match(/href="#(.*?)"/)?.[1];
  expect(page).toContain(`id="${anchor}"`);
  expect(pageAfter([red, red])).toContain('No whole nightly run on this page was green.');
});

test('the rates of the tests add up to that of their bug', () => {
  const other = { command: 'run register' };
  const page = pageAfter([
    ['c1', [...times(3, passed), after('kill'), after('kill', other), { ...passed, ...other }]],
    ['c2', times(2, passed)],
  ]);
  expect(page.match(/\d+ of \d+ runs(?:, none tonight| of this test[^:]*)/g)).toEqual([
    '2 of 8 runs, none tonight',
    '1 of 6 runs of this test, including 2 that passed on other builds',
    '1 of 2 runs of this test',
  ]);
});

test('an open bug that has not shown tonight has a link to its run, and the command of its regression test', () => {
  const store = testFolder('night-page-');
  const nights: readonly Night[] = [
    ['c1', [after('kill', { directory: 'run', test: file })]],
    ['c1', [passed]],
  ];
  const bugsOf = (): string | undefined => pageAfter(nights, store).match(/id="bugs".*?<\/section>/s)?.[0];
  expect(bugsOf()).toMatch(/no page of its last failing run.*npx ballotproof run set --seed 1</s);
  const testPath = join(store, `nights/2/bug-${last(...nights).bugs?.[0]?.id}.yaml`);
  for (const path of [join(store, 'run/report.html'), testPath]) {
    mkdirSync(join(path, '..'), { recursive: true });
    writeFileSync(path, '');
  }
  expect(bugsOf()).toContain('<a href="../run/report.html">');
  expect(bugsOf()).toContain(`npx ballotproof retest ${testPath}`);
});
