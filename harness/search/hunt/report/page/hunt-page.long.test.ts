import { chromium } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { withShortNames } from '#foundation';
import { findBrowser } from '../../../../report/page/testing/find-browser.ts';
import { huntPage } from './hunt-page.ts';
import { longHunt } from './testing/long-hunt.ts';

const markupText = '"><img src=x onerror=alert(1)></script><i>std::map<K, V>';

test('the page does not grow with the runs', () => {
  const sizeOf = (runs: number): number => huntPage(longHunt(runs, 'name'), '/store/hunts/1', null).length;
  expect(sizeOf(10_000)).toBeLessThan(1.1 * sizeOf(1000));
});

test('names of functions and log lines stay text, and an old page says that the hunt may be gone', {
  tags: ['chromium'],
}, async () => {
  const browser = await chromium.launch({ executablePath: findBrowser() ?? '' });
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const running = { leftMs: 1000, suspected: [markupText], updatedAt: new Date(0) };
  await page.setContent(huntPage(longHunt(10_000, markupText), '/store/hunts/1', running));
  expect(await page.locator('img, i').count()).toBe(0);
  expect(await page.locator('h1').innerText()).toBe(`INVALID ${withShortNames(markupText)}`);
  expect(await page.locator('.finding').count()).toBe(20);
  await page.locator('#running', { hasText: 'may have been killed' }).waitFor();
});
