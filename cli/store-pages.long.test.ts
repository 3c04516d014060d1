import { existsSync, globSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium, type Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { shellQuoted } from '#foundation';
import { testFolder } from '#foundation/testing';
import { findBrowser } from '../harness/report/page/testing/find-browser.ts';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { tinyStore } from './testing/tiny-store.ts';

/** A narrow window. An error of a script fails the test. */
async function narrowPage(): Promise<Page> {
  const browser = await chromium.launch({
    executablePath: findBrowser() ?? '',
    args: ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run'],
  });
  const page = await browser.newPage({ viewport: { width: 400, height: 800 } });
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  onTestFinished(async () => {
    await browser.close();
    if (errors.length > 0) throw new Error(errors.join('; '));
  });
  return page;
}

/** Whether a list is scrolled to its first row that matches. */
function isScrolledTo(page: Page, list: string, row: string): Promise<boolean> {
  return page.locator(list).evaluate((frame, selector) => {
    const [outer, inner] = [frame, frame.querySelector(selector)].map((one) => one?.getBoundingClientRect());
    return outer !== undefined && inner !== undefined && inner.top >= outer.top && inner.top < outer.bottom;
  }, row);
}

describe('the pages of a store', { tags: ['chromium', 'simulator'], timeout: 300_000 }, () => {
  test('lead from the index to the crash that a hunt has found, and back', { tags: ['cc'] }, async () => {
    using tiny = tinyStore(callBallotproof);
    const options = '--environment sim --nemesis kill --nemesis-interval 2 --rate 10 --seed 1 --seeds 2 --workers 1';
    const { status } = await tiny.call('hunt', '--system', tiny.build('a', ['crashesAtStart']), ...options.split(' '));
    expect(status).toBe(1);
    const store = join(tiny.folder, 'store');
    const index = join(store, 'index.html');
    const page = await narrowPage();

    const reached = new Set([index]);
    for (const file of reached) {
      await page.goto(pathToFileURL(file).href);
      expect([file, await page.evaluate('document.documentElement.scrollWidth')]).toEqual([file, 400]);
      const urls = await page.locator('a[href]').evaluateAll((all: HTMLAnchorElement[]) => all.map(({ href }) => href));
      const linked = urls.map((url) => fileURLToPath(url));
      expect(linked.filter((path) => !existsSync(path))).toEqual([]);
      expect(file === index || linked.includes(index), `${file} leads back`).toBe(true);
      for (const path of linked) if (path.endsWith('.html')) reached.add(path);
    }
    const written = globSync('**/*.html', { cwd: store }).map((name) => realpathSync(join(store, name)));
    expect(written).toContain(join(store, 'tries/index.html'));
    expect(reached).toEqual(new Set(written));

    await page.goto(pathToFileURL(index).href);
    await page.getByRole('link', { name: /n1/ }).first().click();
    await page.locator('#count', { hasText: /\d/ }).waitFor();
    expect(await page.locator('#brief').innerText()).toMatch(/Crashes\s+At \d+\.\d\d s, n1 ended by itself/);
    expect(await page.locator('#legend').innerText()).toContain('crash of a node');
    expect(await page.locator('#static .crash').count()).toBeGreaterThan(0);
    expect(await isScrolledTo(page, '#log', '.log-crash')).toBe(true);
    expect(await page.locator('details', { hasText: 'stacks' }).locator('li').first().isVisible()).toBe(false);
    await page
      .locator('.way-back')
      .getByRole('link', { name: /^hunt of/ })
      .click();
    expect(page.url()).toMatch(/hunt\.html$/);
  });

  test('show the operations that waited in an outage, and open there', { tags: ['python3'] }, async () => {
    const store = testFolder('store-pages-');
    const server = shellQuoted(join(import.meta.dirname, '../examples/systems/my-kv/server.py'));
    const definition = {
      process: `exec python3 ${server} {node} {port} {nodes} {data}`,
      register: { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' },
      nodes: 3,
      needs: 'majority',
      failoverSeconds: 3,
    };
    writeFileSync(join(store, 'kv.json'), JSON.stringify(definition));
    const options = '--nemesis pause@n1 --nemesis-interval 20 --time-limit 20 --op-timeout 1 --rate 5 --seed 1';
    const place = ['--system', join(store, 'kv.json'), '--environment', 'sim', '--store', store];
    const { stdout } = await callBallotproof('run', ...options.split(' '), ...place);
    const page = await narrowPage();
    await page.goto(pathToFileURL(join(store, 'index.html')).href);
    await page.getByRole('link', { name: 'latest run' }).click();
    await page.locator('#count', { hasText: /\d/ }).waitFor();

    expect(await page.locator('#brief').innerText()).toMatch(
      /Operations \(write\) that began on n2, n3 between .* did not succeed[^]*pause n1/,
    );
    expect(await page.locator('#outage tbody tr').first().innerText()).toMatch(/n[23]\s*write/);
    expect(await page.locator('#list .blamed').count()).toBe(Number(/(\d+)\s+writes\s+failed/.exec(stdout)?.[1]));
    expect(await isScrolledTo(page, '#list', '.blamed')).toBe(true);
    expect(await isScrolledTo(page, '#log', '.log-violation')).toBe(true);
  });
});
