import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Op } from '#checker';
import { suiteFolder, testFolder } from '#foundation/testing';
import { runFiles } from '#harness/stored';
import { readRun } from '../../../cli/read-run.ts';
import { simulatedRun } from '../../../cli/testing/simulated-run.ts';
import { writeReport } from '../write-report.ts';
import { findBrowser } from './testing/find-browser.ts';
import { unlabelledBars } from './testing/unlabelled-bars.ts';

type Run = Awaited<ReturnType<typeof simulatedRun>>;

const store = suiteFolder('report-page-');

/** Makes a run for the first test that asks for it. Each test gets a copy, which it may change. */
function recorded(options: Parameters<typeof simulatedRun>[1]): () => Promise<Run> {
  let run: Promise<Run> | undefined;
  return async () => {
    const { judgement, files } = await (run ??= simulatedRun('register', options, store));
    const copy = testFolder('report-page-');
    cpSync(files.directory, copy, { recursive: true });
    return { judgement, files: runFiles(copy) };
  };
}

const validRun = recorded({ timeLimit: '10', nemesis: 'kill' });
const staleRun = recorded({ reads: 'local', nemesis: 'partition', timeLimit: '20' });

describe('the page of a run', { tags: ['chromium'] }, () => {
  let browser: Browser;
  let page: Page;
  let complaints: string[];
  beforeAll(async () => {
    browser = await chromium.launch({
      executablePath: findBrowser() ?? '',
      args: ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run'],
    });
  });
  afterAll(() => browser.close());
  beforeEach(async () => {
    page = await browser.newPage({ viewport: { width: 1200, height: 900 } });
    complaints = [];
    page.on('console', (message) => complaints.push(message.text()));
    page.on('pageerror', (error) => complaints.push(error.message));
    page.on('dialog', (dialog) => complaints.push(`a dialog: ${dialog.message()}`));
    page.on('request', (request) => {
      if (!/^(file|data):/.test(request.url())) complaints.push(`a request: ${request.url()}`);
    });
  });
  afterEach(async () => {
    await page.close();
    if (complaints.length > 0) throw new Error(`the page complained: ${complaints.join('; ')}`);
  });

  const openRun = async (...run: Parameters<typeof simulatedRun>): Promise<string> => open(await simulatedRun(...run));

  async function open({ judgement, files }: Run): Promise<string> {
    await writeReport(readRun(files), judgement, null);
    await page.goto(`file://${files.report.html}`);
    // the script draws before the next frame, which a busy machine may delay
    await page.locator('#count', { hasText: /\d/ }).waitFor();
    return judgement.verdict;
  }

  const countText = (): Promise<string> => page.locator('#count').innerText();
  const inView = async (): Promise<number> => Number.parseInt(await countText(), 10);

  test('of a valid run shows all operations, and can filter them', async () => {
    expect(await open(await validRun())).toBe('valid');
    expect(await page.locator('h1').innerText()).toMatch(/^VALID .* tested and held/);
    expect(await page.locator('#brief').innerText()).toMatch(/Faults that took effect[^]*legal order[^]*Not tested/);
    const all = await inView();
    expect(all).toBeGreaterThan(1000);
    await page.selectOption('#f', { label: 'write' });
    await expect.poll(inView).toBeLessThan(all / 2);
    expect(await page.locator('#list tbody tr:first-child td').nth(3).innerText()).toBe('write');
    const writes = await inView();
    await page.fill('#text', 'r1');
    await expect.poll(inView).toBeLessThan(writes);
  });

  test('plots the costs on the time axis of the chart, and zooms them with it', async () => {
    const { judgement, files } = await validRun();
    const series = [{ kind: 'dials', node: 'n1', peer: 'n2', values: [0, 0, 9, 0] }];
    writeFileSync(files.costs, JSON.stringify({ version: 1, stepMs: 1000, series }));
    await open({ judgement, files });
    expect(await page.locator('.cost svg').isVisible()).toBe(false);
    await page.locator('#costs summary').click();
    const [chart, plot] = [await page.locator('#chart').boundingBox(), await page.locator('.cost svg').boundingBox()];
    expect(plot).toMatchObject({ x: Number(chart?.x) + 68, width: Number(chart?.width) - 72 });
    const spanMs = async (): Promise<number> =>
      Number((await page.locator('.cost svg').getAttribute('viewBox'))?.split(' ')[2]);
    const wholeMs = await spanMs();
    await page.locator('#closer').click();
    await expect.poll(spanMs).toBeCloseTo(wholeMs / 2, 0);
  });

  test('can be used with the keyboard and with a pointer', async () => {
    await open(await validRun());
    const all = await inView();
    await page.locator('#chart').focus();
    await page.keyboard.press('+');
    await expect.poll(inView).toBeLessThan(all);
    await page.keyboard.press('0');
    await expect.poll(inView).toBe(all);
    await page.locator('#chart').scrollIntoViewIfNeeded();
    const box = (await page.locator('#chart').boundingBox()) ?? expect.fail('the chart is there');
    await page.mouse.move(box.x + 300, box.y + 100);
    await page.mouse.down();
    await page.mouse.move(box.x + 500, box.y + 100, { steps: 4 });
    await page.mouse.up();
    await expect.poll(inView).toBeLessThan(all / 2);
    await page.mouse.move(box.x + 400, box.y + 350);
    await page.locator('#all').click();
    await expect.poll(inView).toBe(all);
  });

  test('of an invalid run begins with the offending operations', async () => {
    const verdict = await open(await staleRun());
    expect(verdict).toBe('invalid');
    expect(await page.locator('svg.timeline, svg .timeline').count()).toBeGreaterThan(0);
    expect(await page.locator('#list tr.blamed').count()).toBeGreaterThanOrEqual(2);
    expect(unlabelledBars(await page.locator('svg.timeline').first().innerHTML())).toEqual([]);
  });

  test('keeps its zoom and its filters in its address', async () => {
    await open(await validRun());
    const all = await inView();
    await page.locator('#closer').click();
    await page.selectOption('#f', { label: 'write' });
    await expect.poll(inView).toBeLessThan(all / 3);
    await page.getByRole('link', { name: 'Operations' }).click();
    await expect.poll(() => page.url()).toMatch(/#ms=.*&f=\d$/);
    const [url, count] = [page.url(), await countText()];
    await page.reload();
    await expect.poll(countText).toBe(count);
    await page.goto('about:blank');
    await page.goto(url.replace(/#.*/, '#ms=9-x&f=99'));
    await expect.poll(inView).toBe(all);
  });

  test('opens its list at the violation, and prints that part, its whole command and what is folded', async () => {
    await page.setViewportSize({ width: 400, height: 800 });
    await open(await staleRun());
    const [list, row] = [
      await page.locator('#list').boundingBox(),
      await page.locator('#list .blamed').last().boundingBox(),
    ];
    expect(Number(row?.y) - Number(list?.y)).toBeCloseTo(Number(list?.height) / 2, -2);
    const hiddenPx = (selector: string): Promise<number> =>
      page.locator(selector).evaluate((one) => one.scrollHeight - one.clientHeight + one.scrollWidth - one.clientWidth);
    expect(await hiddenPx('#command')).toBe(0);
    expect(await hiddenPx('#faults + .scroll')).toBe(0);
    await page.emulateMedia({ media: 'print' });
    const printed = await page.locator('body').innerText();
    expect(printed).toMatch(/is not linearizable[^]*without effect/);
    expect(await page.locator('#list .blamed').last().isVisible()).toBe(true);
    expect(await page.locator('#list tbody tr:visible').count()).toBeLessThan(20);
  });

  test('names the faults in its chart, also if their bars are too narrow for a word', async () => {
    await page.setViewportSize({ width: 400, height: 800 });
    await page.addInitScript(`
      window.written = [];
      CanvasRenderingContext2D.prototype.fillText = (text) => window.written.push(text);`);
    await openRun('register', { timeLimit: '10', nemesis: 'pause', nemesisInterval: '0.3', rate: '20' });
    const written = await page.evaluate<readonly string[]>('window.written');
    expect(written).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^pause/),
        expect.stringMatching(/^(?:faults? )?1(?:$|[–:])/),
        'operations started',
      ]),
    );
  });

  test('of broken transactions draws the cycle', async () => {
    const verdict = await openRun('append', { reads: 'local', nemesis: 'partition', timeLimit: '20' });
    expect(verdict).toBe('invalid');
    expect(await page.locator('h2', { hasText: 'What is impossible' }).count()).toBe(1);
  });

  test('of a run with an alarm or an unknown verdict shows the verdict first', async () => {
    await openRun('register', { mutant: 'amnesia', nemesis: 'kill@majority', timeLimit: '20' });
    expect(await page.locator('h1').innerText()).toMatch(/^INVALID/);
    await openRun('register', { rate: '0', timeLimit: '10', nemesis: 'kill' });
    expect(await page.locator('h1').innerText()).toMatch(/^UNKNOWN/);
  });

  test.each([
    ['no-k2a', 'light', '5'],
    ['recovery-too-small', 'dark', '1'],
  ] as const)('of the broken protocol %s draws the messages in narrow %s mode', async (mutant, colorScheme, seed) => {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width: 400, height: 800 });
    expect(await openRun('register', { mutant, seed, nemesis: 'pause@leader', timeLimit: '10' })).toBe('invalid');
    const diagram = page.locator('svg.messages');
    expect(await diagram.locator('text.violation').first().textContent()).toContain('raised an alarm');
    const colours = await diagram.evaluate((svg) => {
      const [paper, words] = ['rect', 'text'].map((name) => getComputedStyle(svg.querySelector(name) ?? svg).fill);
      return { paper, words };
    });
    const isLight = colorScheme === 'light';
    expect(colours.paper).toBe(isLight ? 'rgb(255, 255, 255)' : 'rgb(20, 24, 29)');
    expect(colours.words).toBe(isLight ? 'rgb(27, 31, 36)' : 'rgb(230, 233, 237)');
    // the page stays narrow, and the keyboard reaches the rest of the diagram
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(400);
    const frame = page.locator('.scroll', { has: diagram });
    await frame.focus();
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => frame.evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0);
    await page.emulateMedia({ media: 'print' });
    const { width = 0 } = (await diagram.boundingBox()) ?? {};
    expect(width).toBeLessThanOrEqual(400);
  });

  test('escapes user input, however long it is', async () => {
    const { judgement, files } = await validRun();
    const evil = '</script><img src=x onerror=alert(1)><script>alert(2)</script>\u202e';
    const ops = [evil, 'x'.repeat(1_000_000)].flatMap((value, place): Op[] => [
      { index: 2 * place, process: place, type: 'invoke', f: 'write', key: evil, value, timeNs: place * 1e9 },
      { index: 2 * place + 1, process: place, type: 'ok', f: 'write', key: evil, value, timeNs: place * 1e9 + 1e6 },
    ]);
    writeFileSync(files.history, ops.map((op) => `${JSON.stringify(op)}\n`).join(''));
    const plan = { ...judgement.plan, nemesis: evil };
    await writeReport(readRun(files), { ...judgement, plan }, null);
    await page.goto(`file://${files.report.html}`);
    await expect.poll(inView).toBe(2);
    expect(await page.locator('img').count()).toBe(0);
    expect(await page.locator('#list').innerText()).toContain('<img src=x');
    expect(await page.locator('#command').innerText()).toContain('<img src=x');
  });

  test('opens the logs at the violation, filters them, and shows their markup as text', async () => {
    const { judgement, files } = await staleRun();
    const lines = Array.from({ length: 3000 }, (_, at) => `</script><img src=x onerror=alert(1)> line ${1000 + at}\n`);
    const marks = lines.map((line, at) => [(at + 1) * line.length, at * 10]);
    writeFileSync(join(files.nodes, 'n1/node.log'), lines.join(''));
    writeFileSync(join(files.nodes, 'n1/log-times.json'), JSON.stringify({ version: 1, lateMs: 10, marks }));
    writeFileSync(
      files.observations,
      readFileSync(files.observations, 'utf8').replace('"log": null', '"log": "nodes/n1/node.log"'),
    );
    await writeReport(readRun(files), judgement, null);
    await page.goto(`file://${files.report.html}`);
    const top = async (selector: string): Promise<number> =>
      (await page.locator(selector).last().boundingBox())?.y ?? Number.NaN;
    const belowTopPx = (await top('.log-violation')) - (await top('#log'));
    expect([belowTopPx > 0, belowTopPx < 480]).toEqual([true, true]);
    expect(await page.locator('img').count()).toBe(0);
    await page.fill('#log-text', 'LINE 1000|line 3999');
    expect(await page.locator('.log-line td:last-child').allInnerTexts()).toEqual([
      lines[0]?.trim(),
      lines[2999]?.trim(),
    ]);
  });

  test('fits a narrow window', async () => {
    await page.setViewportSize({ width: 400, height: 800 });
    await open(await validRun());
    const widths = await page.evaluate('[document.documentElement.scrollWidth, document.documentElement.clientWidth]');
    expect(widths).toEqual([400, 400]);
  });
});
