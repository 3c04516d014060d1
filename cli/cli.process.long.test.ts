import { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { isAlive, unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { type Ended, type Started, startBallotproof } from './testing/start-ballotproof.ts';
import { wholeSummary } from './testing/whole-summary.ts';

let store: string;
beforeEach(() => {
  store = testFolder('ballotproof-cli-');
});

const startRun = (...args: readonly string[]): Started =>
  startBallotproof('run', '--environment', 'process', '--store', store, ...args);
const run = (...args: readonly string[]): Promise<Ended> => startRun(...args).ended;

/** The process ids of the nodes of the run in `store/latest`. */
function owned(): readonly { pid: number; startTicks: number; bootId: string; pidNamespace: string }[] {
  const text = readFileSync(join(store, 'latest', 'owned.jsonl'), 'utf8').trim();
  return text
    .split('\n')
    .slice(1)
    .map((line) => (JSON.parse(line) as { process: never }).process);
}

async function untilOpsAre(count: number): Promise<void> {
  for (;;) {
    try {
      if (readFileSync(join(store, 'latest', 'history.jsonl'), 'utf8').split('\n').length > count) return;
    } catch {
      // The run has not opened its directory yet.
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

describe('a run', () => {
  const asked = ['--nodes', '3', '--seed', '7', '--rate', '80', '--time-limit', '12', '--nemesis-interval', '4'];

  test('of a correct cluster is valid, stores its evidence, and can be checked again', async () => {
    const { status, stdout, stderr } = await run(...asked, '--json');
    expect(stderr).toContain('seed 7');
    const results = JSON.parse(stdout) as { verdict: string; evidence: string[]; directory: string; findings: unknown };
    expect([status, results.verdict], JSON.stringify(results.findings)).toEqual([0, 'valid']);
    expect(results.evidence.join('\n')).toContain('kill: 1 of 1 faults took effect');
    expect(readdirSync(results.directory).toSorted()).toEqual(
      [
        'costs.json',
        'history.jsonl',
        'nodes',
        'observations.json',
        'plan.json',
        'report.html',
        'report.svg',
        'results.json',
        'summary.txt',
      ].toSorted(),
    );
    expect(realpathSync(join(store, 'latest'))).toBe(realpathSync(results.directory));

    const again = await callBallotproof('check', results.directory, '--json');
    // The commit of the sources may have changed meanwhile. Everything else comes from the files.
    const { commit: _, reproduce: __, ...repeated } = JSON.parse(again.stdout) as Record<string, unknown>;
    expect(results).toMatchObject(repeated);
    const bare = await callBallotproof('check', join(results.directory, 'history.jsonl'));
    expect([bare.status, bare.stdout]).toEqual([0, expect.stringContaining('Not tested: Faults')]);
  });

  test('without operations is unknown, and a run without faults reports that it had none', async () => {
    const idle = await run(
      '--nodes',
      '3',
      '--rate',
      '0',
      '--nemesis',
      'pause',
      '--time-limit',
      '2',
      '--nemesis-interval',
      '2',
    );
    expect([idle.status, idle.stdout]).toEqual([2, expect.stringContaining('no operation was issued')]);
    const calm = await run('--nodes', '3', '--nemesis', 'none', '--time-limit', '3');
    expect([calm.status, calm.stdout]).toEqual([
      0,
      expect.stringMatching(/VALID: \d of \d promises \w+ tested and held, without faults\./),
    ]);
  });

  test('that is interrupted is healed, checked and cleaned up', async () => {
    const { child, ended } = startRun('--nodes', '3', '--seed', '7');
    await untilOpsAre(300);
    const nodes = owned();
    expect(nodes.filter(isAlive)).toHaveLength(3);
    child.kill('SIGINT');
    const { status, stdout } = await ended;
    expect([status, unwrapped(stdout)]).toEqual([2, expect.stringContaining('interrupted: partial run checked')]);
    expect(wholeSummary(stdout)).toContain('final reads (every key through every node) succeeded');
    expect(nodes.filter(isAlive)).toEqual([]);
  });

  test('that is cancelled is not green, even if it has shown all that it had to', async () => {
    const { child, ended } = startRun('--nodes', '3', '--seed', '7', '--nemesis', 'none');
    await untilOpsAre(300);
    child.kill('SIGTERM');
    expect(await ended).toMatchObject({ status: 2, stdout: expect.stringMatching(/^UNKNOWN: the run was cancelled/) });
  });

  test('whose controller is killed leaves a checkable history, and nodes that clean removes', async () => {
    const { child, ended } = startRun('--nodes', '3', '--seed', '7');
    await untilOpsAre(300);
    const nodes = owned();
    child.kill('SIGKILL');
    await ended;
    expect(nodes.some(isAlive)).toBe(true);
    const judged = await callBallotproof('check', join(store, 'latest'));
    expect([judged.status, unwrapped(judged.stdout)]).toEqual([
      2,
      expect.stringContaining('the run ended before the final reads'),
    ]);
    const cleaned = await startBallotproof('clean', '--store', store).ended;
    expect(cleaned.stdout.match(/^removed leftover process /gm), cleaned.stdout).toHaveLength(3);
    // The total includes the containers of any killed run on this machine.
    const total = 3 + (cleaned.stdout.match(/^removed leftover containers /gm)?.length ?? 0);
    expect([cleaned.status, cleaned.stdout]).toEqual([0, expect.stringContaining(`\n${total} leftovers removed\n`)]);
    expect(nodes.filter(isAlive)).toEqual([]);
  });
});

describe('a usage error prints one line to stderr and exits with 254', () => {
  test.each([
    [['run', '--nodes', '10', '--phase1', '7', '--classic', '3', '--fast', '8'], 'L + R > N: 7 + 3 = 10 is not > 10'],
    [
      ['run', '--nodes', '10', '--phase1', '8', '--classic', '3', '--fast', '6'],
      'L + 2F > 2N: 8 + 2*6 = 20 is not > 20',
    ],
    [['run', '--quorums', '/nowhere.json'], '--quorums /nowhere.json: there is no such file'],
    [['run', '--quorums', '{"system":"gird"}'], 'unknown quorum system "gird"; did you mean "grid"?'],
    [['run', 'registr'], 'did you mean "register"?'],
    [['run', '--sed', '7'], "unknown option '--sed' (Did you mean one of --seed, --set?)"],
    [['check', '/nowhere'], '/nowhere does not exist'],
    [['rnu'], "unknown command 'rnu'"],
    [[], 'no command given'],
  ])('%j', async (args, line) => {
    const { status, stdout, stderr } = await callBallotproof(...args);
    expect([status, stdout]).toEqual([254, '']);
    expect(stderr).toContain(line);
    expect(stderr.trimEnd().split('\n')).toHaveLength(1);
  });
});
