import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { jsonLines } from '#checker';
import { generateRegisters } from '#checker/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';
import type { Ended } from './testing/start-ballotproof.ts';

const examples = join(import.meta.dirname, '..', 'examples', 'histories');

let directory = '';
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'ballotproof-explain-'));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const inside = (name: string): string => join(directory, name);
const check = (...args: readonly string[]): Promise<Ended> => callBallotproof('check', ...args);

describe('a violation', () => {
  test.each([
    ['stale-read.jsonl', '<svg'],
    ['write-skew.edn', 'G2-item'],
    ['sessions.txt', 'G-single-item-process'],
    ['bank.edn', 'Wrong total: '],
  ])('in %s is drawn, and its minimal history is a violation too', async (name, drawn) => {
    const html = inside(`${name}.html`);
    const minimal = inside(`${name}.minimal`);
    const { status, stdout } = await check(join(examples, name), '--html', html, '--minimal', minimal);
    expect([status, stdout]).toEqual([1, expect.stringContaining(`Drawn: ${html}\nMinimal history: ${minimal}\n`)]);
    expect(readFileSync(html, 'utf8')).toMatch(/^<!doctype html>/);
    expect(readFileSync(html, 'utf8')).toContain(drawn);
    const again = await check(minimal);
    expect([again.status, again.stdout.split('\n')[0]]).toEqual([1, stdout.split('\n')[0]]);
  });

  test.each([
    ['stale-read.jsonl', /^\{:index 0, :type :invoke, :process \d+, :f :write, /],
    ['write-skew.edn', /^\{:index 0, :type :invoke, :process \d+, :f :txn, :value \[\[:/],
  ])('in %s gets a minimal history in EDN if the file ends in .edn', async (name, beginning) => {
    const minimal = inside(`${name}.minimal.edn`);
    const { stdout } = await check(join(examples, name), '--minimal', minimal);
    expect(readFileSync(minimal, 'utf8')).toMatch(beginning);
    expect((await check(minimal)).stdout.split('\n')[0]).toBe(stdout.split('\n')[0]);
  });

  test('without a real-time order gets no minimal history in EDN, and the output says why', async () => {
    const minimal = inside('sessions.edn');
    const { stdout } = await check(join(examples, 'sessions.txt'), '--minimal', minimal);
    expect(stdout).toContain('--minimal: nothing was written, because a history without a real-time order');
    expect(existsSync(minimal)).toBe(false);
  });

  test.each([
    ['stale-read.jsonl', 'Stale read'],
    ['write-skew.edn', 'Write skew'],
  ])('in %s is named in the heading of its page', async (name, anomaly) => {
    await check(join(examples, name), '--html', inside('named.html'));
    expect(readFileSync(inside('named.html'), 'utf8')).toContain(`<h1>${anomaly}`);
  });

  test('is drawn as a standalone image if the file ends in .svg', async () => {
    const svg = inside('picture.svg');
    await check(join(examples, 'stale-read.jsonl'), '--html', svg);
    expect(readFileSync(svg, 'utf8')).toMatch(/^<svg xmlns="http:\/\/www.w3.org\/2000\/svg"/);
  });

  test('that only has an HTML page gets no image, and the output says so', async () => {
    const { status, stdout } = await check(join(examples, 'bank.edn'), '--html', inside('bank.svg'));
    expect([status, stdout]).toEqual([1, expect.stringContaining('this kind of violation has a page but no picture')]);
  });

  test('is explained as structured data with --json', async () => {
    const { stdout } = await check(join(examples, 'stale-read.jsonl'), '--json');
    const { verdict } = JSON.parse(stdout) as { verdict: { explanations: unknown[] } };
    expect(verdict.explanations).toEqual([expect.objectContaining({ kind: 'linearizability', proof: 'core' })]);
  });

  test('among 100 000 operations is reduced to at most ten', async () => {
    const table = generateRegisters({
      seed: 3,
      operations: 100_000,
      clients: 20,
      keys: 1,
      values: 'unique',
      crashPercent: 1,
      hasStaleRead: true,
    });
    const history = inside('long.jsonl');
    const minimal = inside('long.minimal.jsonl');
    writeFileSync(history, [...jsonLines(table)].join(''));
    expect((await check(history, '--minimal', minimal)).status).toBe(1);
    const invocations = readFileSync(minimal, 'utf8').match(/"type":"invoke"/g) ?? [];
    expect(invocations.length).toBeGreaterThan(1);
    expect(invocations.length).toBeLessThanOrEqual(10);
    expect((await check(minimal)).status).toBe(1);
  });
});

describe('an output file for a violation', () => {
  test.each([
    ['none is written', [join(examples, 'queues-by-key.json')], 0],
    [
      'none is written where nothing is known',
      [join(examples, 'write-skew.edn'), '--consistency', 'monotonic-reads'],
      2,
    ],
  ])('%s if no violation is found, and the output says so', async (_what, args, status) => {
    const html = inside('none.html');
    const ended = await check(...args, '--html', html);
    expect([ended.status, ended.stdout]).toEqual([
      status,
      expect.stringContaining('--html: nothing was written, because no violation was found.\n'),
    ]);
    expect(existsSync(html)).toBe(false);
  });

  test('left by an earlier check is reported as stale', async () => {
    const minimal = inside('old.jsonl');
    writeFileSync(minimal, 'old');
    const { stdout } = await check(join(examples, 'queues-by-key.json'), '--minimal', minimal);
    expect(stdout).toContain(
      `--minimal: nothing was written, because no violation was found; the existing ${minimal} is from an earlier check`,
    );
    expect(readFileSync(minimal, 'utf8')).toBe('old');
  });

  test('is reported on stderr if stdout is JSON', async () => {
    const { stdout, stderr } = await check(
      join(examples, 'queues-by-key.json'),
      '--json',
      '--html',
      inside('none.html'),
    );
    expect([stdout.trimEnd().split('\n').length, stderr]).toEqual([1, expect.stringContaining('nothing was written')]);
  });

  test('that cannot be written is rejected before the check', async () => {
    mkdirSync(inside('directory'));
    for (const place of [inside(join('no', 'such', 'place.html')), inside('directory')])
      for (const flag of ['--html', '--minimal']) {
        const { status, stdout, stderr } = await check(join(examples, 'stale-read.jsonl'), flag, place);
        expect([status, stdout, stderr]).toEqual([254, '', expect.stringMatching(new RegExp(`^${flag}: .+\n$`))]);
      }
  });

  test('on a full disk does not suppress the verdict', async () => {
    const { status, stdout, stderr } = await check(join(examples, 'stale-read.jsonl'), '--html', '/dev/full');
    expect([status, stdout, stderr]).toEqual([
      254,
      expect.stringContaining('INVALID as register'),
      expect.stringContaining('--html: /dev/full cannot be written.'),
    ]);
  });

  test('never overwrites the history, even through a link, or the other output file', async () => {
    const history = inside('precious.jsonl');
    const link = inside('link.jsonl');
    const content = readFileSync(join(examples, 'stale-read.jsonl'), 'utf8');
    writeFileSync(history, content);
    symlinkSync(history, link);
    for (const args of [
      ['--minimal', history],
      ['--minimal', link],
      ['--html', history],
      ['--html', inside('one'), '--minimal', inside('one')],
    ]) {
      expect(await check(history, ...args)).toMatchObject({
        status: 254,
        stdout: '',
        stderr: expect.stringMatching(/Choose a different file|Use two different files/),
      });
    }
    expect(readFileSync(history, 'utf8')).toBe(content);
  });
});
