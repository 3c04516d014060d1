import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { chromium } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { shellQuoted, waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import { findBrowser } from '../../harness/report/page/testing/find-browser.ts';
import { startBallotproof } from '../testing/start-ballotproof.ts';

const example = (name: string): string =>
  shellQuoted(join(import.meta.dirname, `../../examples/systems/${name}/server.py`));
const bin = join(import.meta.dirname, '../../bin/ballotproof.mjs');

/** `before`: shell commands before the start of the server. */
function optionsFor(
  name: string,
  { before = '', ...keys }: Readonly<{ before?: string } & Record<string, unknown>> = {},
) {
  const store = testFolder('watching-');
  const file = join(store, 'kv.json');
  const register = { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' };
  const process = `${before} exec python3 ${example(name)} {node} {port} {nodes} {data}`;
  writeFileSync(file, JSON.stringify({ process, register, ...keys }));
  return { store, options: ['--system', file, '--store', store, '--seed', '1'] };
}

test('a log gets a line while a node is slow to start', async () => {
  const { store, options } = optionsFor('my-kv', { nodes: 1, before: 'until [ -e "$GATE" ]; do sleep 0.1; done;' });
  const gate = join(store, 'gate');
  const words = 'run --environment process --nemesis none --time-limit 1 --rate 50'.split(' ');
  const child = execa(process.execPath, [bin, ...words, ...options], { env: { GATE: gate }, reject: false });
  onTestFinished(() => void child.kill());
  for await (const line of child.iterable({ from: 'stderr' })) if (line.includes('so far')) writeFileSync(gate, '');
  expect((await child).stderr).toMatch(/^run: \d+ s so far \| waiting for the port of n1: GET \/kv\/ready/m);
});

describe('in the simulator', { tags: ['simulator', 'python3'] }, () => {
  const hunt =
    'hunt --environment sim --workers 1 --no-explain --nemesis partition --nemesis-interval 2 --rate 20'.split(' ');

  test.each([
    [{ promisesRecovery: true }, 1, 'INVALID: Liveness violation'],
    [{}, 2, 'UNKNOWN'],
  ])('a node that hangs after a power failure ends the faults of a run with %j', async (keys, status, word) => {
    const before = 'if [ -e {data}/used ]; then echo reading the log; exec sleep 9999; fi; touch {data}/used; sync;';
    const { options } = optionsFor('my-kv', { nodes: 1, before, ...keys });
    const words = 'run --environment sim --nemesis power --nemesis-interval 2 --time-limit 20 --rate 5'.split(' ');
    const ended = await startBallotproof(...words, ...options).ended;
    expect([ended.status, ended.stdout.split('\n')[0]]).toEqual([
      status,
      `${word}: n1 runs, but has served nobody since its restart.`,
    ]);
    expect(ended.stdout).toMatch(/n1 logged last .*: reading the log\n[^]*Faults that took effect: 1 of 1 /);
  });

  test('a terminal shows a live line, and the finding before its second run', async () => {
    const command = [process.execPath, bin, ...hunt, ...optionsFor('cached-kv').options].map(shellQuoted).join(' ');
    const { stdout, exitCode } = await execa('script', ['-qec', `stty cols 200 rows 50; ${command}`, '/dev/null'], {
      env: { TERM: 'xterm' },
      stdin: 'ignore',
      reject: false,
    });
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(
      /hunt: \d+ s so far, .* left[^]*of virtual time[^]*has failed: Stale read[^]*INVALID: Stale read/,
    );
  });

  test('the page of a hunt follows it to its end, and the index leads to its finding', {
    tags: ['chromium'],
  }, async () => {
    const { store, options } = optionsFor('cached-kv');
    const browser = await chromium.launch({ executablePath: findBrowser() ?? '' });
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    const { child, ended } = startBallotproof(...hunt, ...options, '--continue', '--json');
    onTestFinished(() => void child.kill());
    expect(await waitUntil(() => readdirSync(store).includes('index.html'), { timeoutMs: 60_000 })).toBe(true);
    await page.goto(`file://${store}/index.html`);
    await page.getByRole('link', { name: /^hunt of/ }).click();
    await page.locator('#running', { hasText: 'The hunt is running' }).waitFor();
    await page.locator('.finding', { hasText: 'ballotproof shrink' }).first().waitFor({ timeout: 120_000 });
    child.kill('SIGINT');
    const report = JSON.parse((await ended).stdout);
    await page.locator('#running').waitFor({ state: 'detached' });
    expect(await page.locator('h1').innerText()).toBe(`INVALID ${report.sentence}`);
    expect(await page.locator('#outlook').innerText()).toBe(report.outlook.sentence);
    expect(JSON.parse(readFileSync(join(report.page, '../hunt.json'), 'utf8'))).toEqual(report);
    await page.getByRole('link', { name: 'All results' }).click();
    await page.getByRole('link', { name: report.sentence }).click();
    expect(await page.locator('h1').innerText()).toBe(`INVALID ${report.sentence}`);
  });
});
