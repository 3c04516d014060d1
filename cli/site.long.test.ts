/// <reference lib="dom" />
import { execFileSync } from 'node:child_process';
import { realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium, type Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { findBrowser } from '../harness/report/page/testing/find-browser.ts';
import { interruptAt, spawnBallotproof, startBallotproof } from './testing/start-ballotproof.ts';

const phone = { width: 400, height: 800 } as const;
/** A4 without its margins. */
const paper = { width: 718, height: 1047 } as const;
const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';

describe('from the index of a store', { tags: ['chromium'] }, () => {
  test('a reader follows a red nightly run to the log line of its crash', { tags: ['simulator', 'cc'] }, async () => {
    const folder = realpathSync(testFolder('site-'));
    const [definition, suite, store] = [join(folder, 'kv.yaml'), join(folder, 'suite.yaml'), join(folder, 'store')];
    execFileSync('cc', ['-g', '-o', join(folder, 'server'), join(import.meta.dirname, 'testing/forgetful-store.c')]);
    writeFileSync(definition, `nodes: 1\nprocess: exec ./server {port} 1\n${clients}\n`);
    const command = `run register --system ${definition} --environment sim --nemesis none --rate 5 --time-limit 3`;
    writeFileSync(suite, `time-limit: 10m\ntests:\n  - ${command}\n`);
    const night = startBallotproof('nightly', suite, '--store', store);
    // It would shrink the finding, and then repeat its test until the time ends.
    interruptAt(night, /^INVALID /m);
    expect(await night.ended).toMatchObject({ status: 1 });

    const page = await openIndex(store);
    await page
      .getByRole('row', { name: /RED/ })
      .getByRole('link', { name: /^nightly run/i })
      .first()
      .click();
    expect(await page.locator('h1').innerText()).toBe('RED 1 new finding.');
    expect(await page.locator('body').innerText()).toContain('Incomplete: the nightly run was cancelled');
    const finding = page.locator('.finding', { hasText: 'new: n1 crashed with SIGSEGV' }).first();
    expect(await finding.innerText()).toMatch(/Reproduce:\s+npx ballotproof .*--seed \d+/);
    expect(await cutOffTexts(page)).toEqual([]);

    await finding.getByRole('link', { name: 'The failing run' }).click();
    const line = page.locator('#log tr', { hasText: 'forgets write 1' }).first();
    await line.waitFor();
    expect(await line.innerText()).toContain('n1');
    await page.getByRole('link', { name: 'All results' }).click();
    expect(page.url()).toBe(pathToFileURL(join(store, 'index.html')).href);
  });

  test('a reader prints a certificate, and has its steps and the commands for going back', async () => {
    const folder = realpathSync(testFolder('site-'));
    const [definition, store] = [join(folder, 'kv.yaml'), join(folder, 'store')];
    writeFileSync(definition, `process: exec sleep 1 {quorums} {data}\nquorums: 5/3/3\n${clients}\n`);
    // The definition names no votes, so with the last option no node runs.
    const options = ['--today', '5/3/3', '--system', definition, '--store', store, '--require-contested-pick'];
    expect(await spawnBallotproof('quorum', 'certify', '5/4/3', ...options)).toMatchObject({ status: 2 });

    const page = await openIndex(store);
    await page
      .getByRole('link', { name: /^certificate/i })
      .first()
      .click();
    expect(await cutOffTexts(page)).toEqual([]);
    await page.emulateMedia({ media: 'print' });
    await page.setViewportSize(paper);
    // `innerText` has nothing that is hidden or folded.
    const printed = await page.locator('body').innerText();
    expect(printed).toMatch(/NOT ENOUGH EVIDENCE for kv.*from N=5 L=3 R=3.* to N=5 L=4 R=3.*by Ballotproof \d/s);
    expect(printed).toMatch(/# 1\. Set 5\/4\/3 .*"\$RESTART" "\$node" 5\/4\/3 /s);
    expect(printed).toMatch(/# To go back from step 1, .*"\$RESTART" "\$node" 5\/3\/3 /s);
    expect(await cutOffTexts(page)).toEqual([]);

    await page.emulateMedia({ media: 'screen' });
    await page.getByRole('link', { name: 'All results' }).click();
    expect(page.url()).toBe(pathToFileURL(join(store, 'index.html')).href);
  });
});

async function openIndex(store: string): Promise<Page> {
  const browser = await chromium.launch({ executablePath: findBrowser() ?? '' });
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: phone });
  await page.goto(pathToFileURL(join(store, 'index.html')).href);
  return page;
}

/** The starts of the commands and steps that a reader would have to scroll, and of the page if it is wider than the window. */
function cutOffTexts(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const { documentElement: root } = document;
    const cut = [...document.querySelectorAll('.command code, pre.steps')].filter(
      (one) => one.scrollWidth > one.clientWidth + 1 || one.scrollHeight > one.clientHeight + 1,
    );
    return [...cut, ...(root.scrollWidth > root.clientWidth ? [document.body] : [])].map((one) =>
      (one.textContent ?? '').slice(0, 80),
    );
  });
}
