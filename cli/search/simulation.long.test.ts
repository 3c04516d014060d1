import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import type { HuntReport } from '#cluster-node/simulator';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { type Ended, startBallotproof } from '../testing/start-ballotproof.ts';

let store: string;
beforeEach(() => {
  store = testFolder('ballotproof-simulation-');
});

const run = (...args: readonly string[]): Promise<Ended> => startBallotproof(...args).ended;
const mutant = ['--mutant', 'no-k2a'];
const failing = (): Promise<Ended> =>
  run('hunt', ...mutant, '--seed', '1', '--seeds', '200', '--store', store, '--json', '--workers', '1');

describe('hunt', () => {
  test('of a broken protocol exits with 1, and its failure can be replayed, compared and shrunk', async () => {
    const { status, stdout } = await failing();
    const report = JSON.parse(stdout) as HuntReport;
    const [failure] = report.failures;
    const directory = failure?.directory ?? '';
    expect([status, report.verdict, report.failures.length]).toEqual([1, 'invalid', 1]);
    expect(failure?.command).toContain(`npx ballotproof replay ${directory}`);

    const again = await run('replay', directory);
    expect([again.status, again.stdout]).toEqual([
      1,
      expect.stringContaining('As recorded: the same event, the same violation, the same hash.'),
    ]);
    const bySeed = await run('replay', String(failure?.seed), ...mutant, '--json');
    expect(JSON.parse(bySeed.stdout)).toMatchObject({ outcome: { hash: failure?.hash } });

    const file = join(store, 'small.json');
    const small = await run('shrink', directory, '--out', file, '--store', store, '--json');
    expect([small.status, JSON.parse(small.stdout)]).toEqual([1, expect.objectContaining({ file, isMinimal: true })]);
    expect(JSON.parse(small.stdout)).toMatchObject({ scenario: JSON.parse(readFileSync(file, 'utf8')) });
    const ofSmall = await run('replay', file, '--svg', join(store, 'small.svg'));
    expect([ofSmall.status, ofSmall.stdout]).toEqual([1, expect.stringContaining('VIOLATION of ')]);
    expect(readFileSync(join(store, 'small.svg'), 'utf8')).toContain('</svg>');

    const outcome = join(directory, 'outcome.json');
    writeFileSync(outcome, readFileSync(outcome, 'utf8').replace(failure?.hash ?? '?', '0000000000000000'));
    const other = await run('replay', directory);
    expect([other.status, other.stdout]).toEqual([2, expect.stringContaining('This commit differs: ')]);
  });
});

describe('replay', () => {
  test('reproduces a stored simulator run byte for byte, and reports differences', async () => {
    const shape = ['--environment', 'sim', '--nodes', '3', '--seed', '5', '--nemesis', 'kill', '--time-limit', '5'];
    await run('run', 'register', ...shape, '--nemesis-interval', '4', '--rate', '20', '--store', store);
    const stored = join(store, 'latest');
    const same = await run('replay', stored);
    expect([same.status, same.stdout]).toEqual([0, expect.stringContaining('As recorded: the same history')]);
    const history = readFileSync(join(stored, 'history.jsonl'), 'utf8').split('\n');
    writeFileSync(join(stored, 'history.jsonl'), [...history.slice(0, 20), ...history.slice(21)].join('\n'));
    const other = await run('replay', stored);
    expect([other.status, other.stdout]).toEqual([
      2,
      expect.stringContaining('This commit differs: history.jsonl first differs at line 21'),
    ]);
    const results = join(stored, 'results.json');
    writeFileSync(results, JSON.stringify({ ...JSON.parse(readFileSync(results, 'utf8')), commit: 'another' }));
    expect((await run('replay', stored)).stdout).toContain('Not a repetition: another version of Ballotproof');
    const observations = join(stored, 'observations.json');
    const seen = JSON.parse(readFileSync(observations, 'utf8')) as object;
    writeFileSync(observations, JSON.stringify({ ...seen, isInterrupted: true }));
    const interrupted = await run('replay', stored);
    expect([interrupted.status, interrupted.stdout]).toEqual([
      2,
      expect.stringContaining('The recorded run was interrupted, this one was not: history.jsonl'),
    ]);
  });

  test('draws the requested part of a stored simulator run, and stops at an event', async () => {
    const shape = ['--environment', 'sim', '--nodes', '3', '--seed', '5', '--nemesis', 'partition,pause'];
    await run('run', 'register', ...shape, '--time-limit', '5', '--nemesis-interval', '2', '--store', store);
    const stored = join(store, 'latest');
    const all = await run('replay', stored, '--all', '--rows', '400');
    expect([all.status, all.stdout]).toEqual([0, expect.stringContaining('As recorded: the same history')]);
    expect(all.stdout).toMatch(/^\d+ earlier rows are hidden/);
    expect(all.stdout).toMatch(/heartbeat, round \d+ of n\d/);
    expect(all.stdout).not.toContain('crashes'); // the shutdown at the end must not show as crashes

    const svg = join(store, 'instance.svg');
    const about = await run('replay', stored, '--around', '3', '--rows', '1000', '--svg', svg);
    expect([about.status, about.stdout]).toEqual([0, expect.stringContaining('As recorded: the same history')]);
    expect(about.stdout).toMatch(/ ★ .* CHOSEN in instance 3: /);
    expect(about.stdout).toMatch(/ ! .* (is paused|cut off: )/);
    expect(about.stdout).toMatch(/ ! .* everything is healed$/m);
    expect(about.stdout).not.toMatch(/(2a|2b) .*instance 4: /);
    expect(readFileSync(svg, 'utf8')).toContain('CHOSEN in instance 3: ');

    const begin = await run('replay', stored, '--until', '300', '--rows', '1000');
    expect([begin.status, begin.stdout]).toEqual([
      0,
      expect.stringContaining('Ended after event 300, without a verdict'),
    ]);
    expect(unwrapped(begin.stdout)).toMatch(/As recorded: the same \d+ lines of the history/);
    const events = begin.stdout.split('\n').map((line) => Number(/^ *\d+\.\d{3} +(\d+) /.exec(line)?.[1] ?? 0));
    expect(Math.max(...events)).toBeGreaterThan(290);
    expect(Math.max(...events)).toBeLessThanOrEqual(300);

    const history = join(stored, 'history.jsonl');
    writeFileSync(history, readFileSync(history, 'utf8').replace('"invoke"', '"fail"'));
    const other = await run('replay', stored, '--until', '300', '--json');
    expect([other.status, JSON.parse(other.stdout)]).toEqual([
      2,
      {
        version: 1,
        until: 300,
        objection: null,
        difference: expect.stringContaining('history.jsonl first differs at line '),
      },
    ]);
    const unknown = await run('replay', stored, '--around', 'n9');
    expect([unknown.status, unknown.stderr]).toEqual([
      254,
      expect.stringContaining('or a node (n1, n2, n3), not "n9"'),
    ]);
  });
});
