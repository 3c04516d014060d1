import { readdirSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { expectOneScreen } from '../testing/screen-limits.ts';
import { type Ended, startBallotproof } from '../testing/start-ballotproof.ts';

let store: string;
beforeEach(() => {
  store = testFolder('ballotproof-simulation-');
});

const run = (...args: readonly string[]): Promise<Ended> => startBallotproof(...args).ended;

describe('hunt', () => {
  test('of the correct protocol exits with 0 and lists situations that never occurred', async () => {
    const { status, stdout, stderr } = await run('hunt', '--seed', '1', '--seeds', '4', '--store', store);
    expect(status, stderr).toBe(0);
    expect(stdout).toMatch(/^VALID: 4 seeds, starting at 1; 0 failed\n/);
    expect(stdout).toMatch(/^Not tested: \w/m);
    expectOneScreen(stdout);
    expect(stderr).toMatch(/4 seeds, [\d.]+ s simulated, \d+ events\/s, \d+ of \d+ situations, 0 failed\n$/);
    expect(readdirSync(store)).toEqual([]);
  });

  test('reports its results when interrupted', async () => {
    const { child, ended } = startBallotproof('hunt', '--time-limit', '500', '--store', store);
    const heard = new Promise((resolve) => child.stderr?.once('data', resolve));
    await heard;
    child.kill('SIGINT');
    const { status, stdout, stderr } = await ended;
    expect(stderr).toContain('stopping: the report covers the results so far');
    expect([status, stdout]).toEqual([2, expect.stringMatching(/^UNKNOWN: .*cancelled/s)]);
  });
});

describe('replay', () => {
  test('stops at an event, and shows the events of one instance', async () => {
    const { status, stdout } = await run(
      'replay',
      '7',
      '--nodes',
      '3',
      '--until',
      '800',
      '--around',
      '1',
      '--rows',
      '12',
    );
    expect(status).toBe(0);
    expect(stdout).toContain('No violation: 800 events');
    expect(stdout).toContain('hidden; use --rows to show more');
  });
});

describe('invalid arguments are rejected with a one-line error', () => {
  test.each([
    ['a file that is not there', ['replay', 'nothing.json'], 'nothing.json does not exist'],
    ['a scenario that is none', ['hunt', 'package.json'], 'package.json: the scenario has the unknown key "name"'],
    [
      'a mutant that there is not',
      ['hunt', '--mutant', 'no-k2b'],
      '--mutant "no-k2b" is unknown; did you mean "no-k2a"?',
    ],
    [
      'unsafe quorums',
      ['hunt', '--nodes', '3', '--phase1', '1', '--classic', '1'],
      'For a negative control, add --unsafe-quorums.',
    ],
    [
      'an option beside a file',
      ['replay', 'testdata/directed/10-no-k2a.json', '--nodes', '3'],
      '--nodes works only with a seed',
    ],
    ['an instance that is none', ['replay', '7', '--around', 'soon'], '--around takes an instance'],
    [
      'a file in no folder',
      ['shrink', '7', '--out', '/nowhere/small.json'],
      '--out /nowhere/small.json: there is no folder',
    ],
    ['an environment that is none', ['shrink', '7', '--environment', 'cloud'], '--environment "cloud" is unknown'],
    ['no tries', ['shrink', '7', '--tries', '0'], '--tries takes a whole number from 1'],
    ['no time at all', ['shrink', '7', '--time-limit', '0'], '--time-limit takes a time from 1ms'],
  ])('%s', async (_what, args, message) => {
    const { status, stderr, stdout } = await callBallotproof(...args);
    expect([status, stdout, stderr]).toEqual([254, '', expect.stringContaining(message)]);
    expect(stderr.trimEnd()).not.toContain('\n');
  });
});
