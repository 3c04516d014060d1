import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import type { StoppedReplay } from '#harness/search/testing';
import { findBrowser } from '../../harness/report/page/testing/find-browser.ts';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import type { Ended } from '../testing/start-ballotproof.ts';

const call = (...words: readonly string[]): Promise<Ended> => callBallotproof(...words);
const folder = suiteFolder('ballotproof-debugging-');
const store = join(folder, 'store');

/** Returns the directory of the run. */
async function failingRun(name: string, { more = '', words = '' } = {}): Promise<string> {
  const definition = join(folder, `${name}.yaml`);
  writeFileSync(
    definition,
    `nodes: 1\nprocess: exec ./forgetful {port} ${words}\nregister: { read: "GET /{key}", write: "PUT /{key} {value}" }\n${more}`,
  );
  const options =
    'run register --environment sim --nemesis none --time-limit 1 --rate 10 --concurrency 1 --seed 1'.split(' ');
  const { status, stderr } = await call(...options, '--system', definition, '--store', store);
  expect(status, stderr).toBe(1);
  return realpathSync(join(store, 'latest'));
}

/** What gdb says about the first core, with the command that `replay` has printed. */
async function debugged(run: string, ...options: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await call('replay', run, ...options, '--json', '--store', store);
  expect(status, stderr).toBe(0);
  const { cores = [] } = JSON.parse(stdout) as StoppedReplay;
  return execFileSync('sh', ['-c', `${cores[0]?.command} -batch -ex bt -ex 'print forgotten' 2>&1`], {
    encoding: 'utf8',
  });
}

describe('a failing simulated run', { tags: ['simulator', 'python3', 'cc', 'gdb', 'tshark'] }, () => {
  let run = '';
  beforeAll(async () => {
    execFileSync('cc', [
      '-g',
      '-o',
      join(folder, 'forgetful'),
      join(import.meta.dirname, '../testing/forgetful-store.c'),
    ]);
    run = await failingRun('plain');
    const { stdout } = await call('replay', run, '--messages', '--store', store);
    if (!stdout.startsWith('INVALID: the same run')) throw new Error(stdout);
  }, 120_000);

  test('gets its messages as text, and as packets that Wireshark decodes', () => {
    expect(readFileSync(join(run, 'messages.txt'), 'utf8')).toMatch(
      /^! +[\d.]+ +n1 → client \d+ +404 Not Found <\/script>/m,
    );
    const shown = (filter: string): string =>
      execFileSync(
        'tshark',
        ['-r', join(run, 'packets.pcapng'), '-N', 'n', '-o', 'tcp.check_checksum:TRUE', '-Y', filter],
        { encoding: 'utf8', stdio: 'pipe' },
      );
    expect(shown('http.request')).toMatch(/clients → n1 +HTTP \d+ GET \/r\d+ HTTP/);
    expect(shown('_ws.malformed || tcp.analysis.flags || tcp.checksum.status == 0')).toBe('');
  });

  test('has a diagram that shows markup as text, and finds it', { tags: ['chromium'] }, async () => {
    const browser = await chromium.launch({
      executablePath: findBrowser() ?? '',
      args: ['--disable-background-networking', '--disable-component-update'],
    });
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    await page.goto(`file://${run}/report.html`);
    await page.locator('.msg-row.msg-message.msg-blamed').last().click();
    expect(await page.locator('#msg-detail').textContent()).toMatch(
      /404 Not Found[^]*<\/script><img src=x onerror=alert\(1\)>$/,
    );
    expect(await page.locator('img').count()).toBe(0);
    await page.locator('#msg-text').fill('forgets write 2');
    expect(await page.locator('.msg-row:not(.msg-fault)').first().textContent()).toContain('log:2 forgets write 2');
    await page.reload();
    expect(await page.locator('#msg-text').inputValue()).toBe('forgets write 2');
    await page.locator('#msg-text').fill('');

    // With 25 clients, it fits a laptop's screen, and the last row shows its whole text.
    const rows = Array.from({ length: 25 }, (_, at) => ({
      atMs: at,
      endMs: at + 1,
      kind: 'message',
      lane: `client ${at}`,
      to: 'n5',
      isBlamed: at < 9,
      text: 'field:1234 '.repeat(18),
    }));
    const data = JSON.stringify({ lanes: ['n1', 'n2', 'n3', 'n4', 'n5'], rows, openAtMs: 0 });
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.setContent(
      readFileSync(join(run, 'report.html'), 'utf8').replace(/(?<=id="message-data"[^>]*>)[^<]*/, data),
    );
    expect(await page.locator('.msg-row').count()).toBe(25);
    for (const part of [page.locator('.msg-row').last(), page.locator('.msg-row span').last()]) {
      const { x = 0, width = Number.NaN } = (await part.boundingBox()) ?? {};
      expect(x + width).toBeLessThan(1366);
      expect(await part.evaluate((one) => one.scrollHeight - one.clientHeight)).toBeLessThan(5);
    }
  });

  test('stops in the call that sends the wrong answer, and in the one that writes a log line', async () => {
    expect(await debugged(run, '--core', 'answer')).toMatch(
      /in answer \(.*"404 Not Found"[^]* in deny [^]*\$1 = [1-9]/,
    );
    expect(await debugged(run, '--core', 'n1', '--until', 'log=write 3')).toMatch(/ in forget [^]*\$1 = 3\n/);
  });

  test('leaves a core at a crash', async () => {
    expect(await debugged(await failingRun('crashing', { words: '2' }), '--core', 'n1')).toMatch(
      /SIGSEGV[^]*#0 .* crash \(\)/,
    );
  });

  test.each([
    [['--core', 'n2'], 'there is no node "n2"'],
    [['--core', 'n1'], 'no program crashes there'],
    [['--until', 'log=never'], 'no log has this text'],
    [['--until', 'op=99999'], 'the history has no such line'],
    [['--until', 'n1:0'], 'there is no such log line'],
    [['--core', 'answer', '--until', '1s'], 'takes only --until op=NUMBER'],
    [['--messages', '--until', '1s'], 'cannot be combined'],
  ])('refuses %j', async (options, sentence) => {
    const { status, stderr } = await call('replay', run, ...options, '--store', store);
    expect([status, stderr.trimEnd().split('\n').at(-1)]).toEqual([254, expect.stringContaining(sentence)]);
  });

  test('gets its messages from shrink also if it has secrets', async () => {
    vi.stubEnv('STORE_PASSWORD', 'open-sesame-1');
    onTestFinished(() => void vi.unstubAllEnvs());
    const { status, stdout, stderr } = await call(
      'shrink',
      await failingRun('secret', { more: 'secrets: [STORE_PASSWORD]' }),
      '--workers',
      '1',
      '--json',
      '--store',
      store,
    );
    expect(status, stderr).toBe(1);
    expect(existsSync(join(JSON.parse(stdout).shrunk.directory, 'capture.gz'))).toBe(true);
  });
});
