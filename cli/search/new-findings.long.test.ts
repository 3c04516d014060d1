import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { runCommand } from '#harness/nightly';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { expectOneScreen } from '../testing/screen-limits.ts';

/** Changes of a correct store. The first two both lose writes: one in a power failure, and one in any restart. */
const bugs = {
  neverSyncs: ['is_written && fsync(journal) == 0', 'is_written'],
  forgets: ['== 2) put(key, value);', '== 2) continue;'],
  abortsAtRestart: ['journal = fileno(file);', 'journal = fileno(file); if (ftell(file) > 0) abort();'],
  removesFirst: ['require(rename(', 'require(unlink("journal") == 0 && rename('],
  removesBeforeSync: ['require(fsync(file) == 0);', 'require(unlink("journal") == 0 && fsync(file) == 0);'],
  readsLess: ['%63s %63s', '%62s %62s'],
  asksWhy: ['how?', 'why?'],
} as const;
const load = '--environment sim --rate 10 --concurrency 2 --nemesis-interval 1';

function inNewFolder() {
  const folder = testFolder('ballotproof-new-findings-');
  const built = (...names: readonly (keyof typeof bugs)[]): string => {
    const cwd = join(folder, ['kv', ...names].join('-'));
    const correct = readFileSync(join(import.meta.dirname, '../testing/compacting-store.c'), 'utf8');
    const source = names.reduce((text, name) => text.replace(bugs[name][0], bugs[name][1]), correct);
    mkdirSync(cwd);
    execFileSync('cc', ['-DFIXED', '-o', 'kv', '-x', 'c', '-'], { cwd, input: source });
    const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
    writeFileSync(join(cwd, 'kv.yaml'), `nodes: 1\nprocess: exec ./kv {port} {data}\n${clients}\n`);
    return join(cwd, 'kv.yaml');
  };
  const copied = (definition: string): string => {
    cpSync(dirname(definition), join(folder, 'copy'), { recursive: true });
    return join(folder, 'copy/kv.yaml');
  };
  return { store: join(folder, 'store'), built, copied };
}

/** The whole report of the hunt that has printed this answer. */
function summaryOf(stdout: string): string {
  const page = /^Page: (.*)$/m.exec(stdout)?.[1] ?? expect.fail(stdout);
  return readFileSync(join(dirname(page), 'summary.txt'), 'utf8');
}

describe('a store with an old bug', { tags: ['simulator', 'cc'], timeout: 600_000 }, () => {
  test('fails a hunt only for the bug that its baseline lacks, although both lose writes', async () => {
    const { store, built, copied } = inNewFolder();
    const baseline = built('neverSyncs');
    const hunt = (system: string) => {
      const words = `hunt --system ${system} --baseline ${baseline} ${load} --nemesis power,kill --seed 1 --seeds 3`;
      return callBallotproof(...words.split(' '), '--workers', '1', '--store', store);
    };
    const unchanged = await hunt(copied(baseline));
    // The command names the power failure, and no run survives one.
    expect(unwrapped(unchanged.stdout)).toMatch(
      /^UNKNOWN: no new finding in .* power.*, because of a bug of the baseline\.\n[^]*^Also: .* that the baseline has too/m,
    );
    expect(unchanged.stdout).toContain('Change of kv: none, the baseline runs the same program.');
    const changed = await hunt(built('neverSyncs', 'forgets'));
    expect(unwrapped(changed.stdout)).toMatch(
      /^INVALID: 1 new finding\.\nNew: .*\n +It fails \d+ of \d+ runs, and 0 of \d+ on the baseline/,
    );
    expect(unwrapped(changed.stdout)).toMatch(/\nChanged: +load\n.* n1 .*404.*\n +On the baseline, .*200/);
    expectOneScreen(changed.stdout);
    const page = /^Side by side: (.*)#builds$/m.exec(summaryOf(changed.stdout))?.[1] ?? '';
    expect(readFileSync(page, 'utf8')).toMatch(/<h3>Your change<.*404.*<h3>The baseline<.*200/s);
    expect([unchanged.status, changed.status]).toEqual([2, 1]);
  });

  test('calls an abort new and shows it as the first difference, although the baseline loses data at that start', async () => {
    const { store, built } = inNewFolder();
    const systems = `--system ${built('forgets', 'abortsAtRestart')} --baseline ${built('forgets')}`;
    const words = `hunt ${systems} ${load} --nemesis kill --no-explain --seed 1 --seeds 1 --workers 1`;
    const { stdout } = await callBallotproof(...words.split(' '), '--store', store);
    expect(stdout).toMatch(/^INVALID: 1 new finding\.\nNew: .*SIGABRT/);
    expect(unwrapped(stdout)).toMatch(/\nChanged: (?:.*\n)?.*, n1 ends with status 134/);
  });

  test('says that a change widens an old window, if the baseline loses the same data one call later', async () => {
    const { store, built } = inNewFolder();
    const systems = `--system ${built('removesBeforeSync')} --baseline ${built('removesFirst')}`;
    const words = `hunt ${systems} ${load} --nemesis crash:before-sync --when function=save_values --seed 1 --seeds 1 --workers 1`;
    const { stdout } = await callBallotproof(...words.split(' '), '--store', store);
    expect(unwrapped(stdout)).toMatch(
      /^INVALID: 1 new finding\.\n[^]*widens an old window: .* just after the unlink of .*journal/,
    );
  });

  test('has a check of the tested definition on its baseline too, unless that runs the tested file', async () => {
    const { store, built, copied } = inNewFolder();
    const tested = built();
    const baseline = copied(tested);
    writeFileSync(
      join(dirname(tested), 'check.sh'),
      'grep -q write "$1" || exit 0\necho "a write has no receipt"\nexit 1\n',
    );
    appendFileSync(tested, 'eventually: { command: "sh check.sh {history}", within: 0 }\n');
    const hunt = async (): Promise<string> => {
      const words = `hunt --system ${tested} --baseline ${baseline} ${load} --nemesis none --no-explain --seed 1 --seeds 1`;
      return (await callBallotproof(...words.split(' '), '--workers', '1', '--store', store)).stdout;
    };
    expect(summaryOf(await hunt())).toMatch(/^Also on the baseline: .*a write has no receipt/m);
    writeFileSync(baseline, readFileSync(baseline, 'utf8').replace('./kv', join(dirname(tested), 'kv')));
    expect(unwrapped(await hunt())).toMatch(/^UNKNOWN: .*\nUndecided: .*\n.* was not seen to run a build of its own/);
  });

  test('names the one of two changed functions that never ran', { tags: ['x64'] }, async () => {
    const { store, built } = inNewFolder();
    const systems = `--system ${built('neverSyncs', 'readsLess', 'asksWhy')} --baseline ${built('neverSyncs')}`;
    const words = `hunt ${systems} ${load} --nemesis none --seed 1 --seeds 1 --json --store ${store}`;
    const { coverage, page } = JSON.parse((await callBallotproof(...words.split(' '))).stdout);
    expect(coverage.changes[0].functions).toEqual([
      { name: 'load', isNew: false, state: 'ran', runs: 2 }, // the calm run counts too
      { name: 'never_called', isNew: false, state: 'untested', runs: 0 },
    ]);
    expect(readFileSync(page, 'utf8')).toContain('Untested: never_called.');
  });

  test('tells a night that a lost write with another trigger, or a crash, is not the known one', async ({ signal }) => {
    const { store, built } = inNewFolder();
    const run = (system: string, seed: number, known: readonly string[]) => {
      const command = `run register --system ${system} ${load} --nemesis power --time-limit 4`;
      return runCommand({ command, seed, store, known, timeLimitMs: 500_000, signal });
    };
    const old = built('neverSyncs');
    const known = [(await run(old, 1, [])).fingerprint ?? ''];
    expect(known[0]).toMatch(/^[\da-f]{12}-power$/);
    expect(await run(old, 2, known)).toMatchObject({ standing: 'known', fingerprint: known[0] });
    expect(await run(built('neverSyncs', 'forgets'), 2, known)).toMatchObject({
      standing: 'new',
      evidence: 'its trigger is "restart", and that of the known finding is "power"',
    });
    expect(await run(built('neverSyncs', 'abortsAtRestart'), 2, known)).toMatchObject({
      standing: 'new',
      sentence: expect.stringContaining('SIGABRT'),
    });
  });
});

test.for([
  // On the baseline, the operations come from the tested definition, and the question for the leader from its own.
  ['a violation', '! grep -q put {history}', /The builds behaved alike in (\d+) of \1 compared run/],
  ['a complaint', 'false', /^UNKNOWN: (?!a run ended unknown)/],
] as const)('%s is old if both builds make the same run', { tags: ['simulator'] }, async ([, check, expected]) => {
  const { store } = inNewFolder();
  const server = readFileSync(join(import.meta.dirname, '../../examples/systems/my-kv/server.py'), 'utf8');
  const keys = [
    'nodes: 1',
    'process: exec python3 server.py {node} {port} {nodes} {data}',
    'leader: GET /kv/leader -> role == leader',
    'operations: { put: "PUT /kv/a {unique}" }',
    `eventually: { command: "${check} || { echo wrong; false; }", within: 1 }`,
  ];
  const [tested = '', baseline = ''] = ['tested', 'baseline'].map((name) => {
    const folder = join(dirname(store), name);
    mkdirSync(folder);
    writeFileSync(join(folder, 'server.py'), `${server}# ${name}\n`);
    writeFileSync(join(folder, 'kv.yaml'), `${keys.join('\n')}\n`);
    return join(folder, 'kv.yaml');
  });
  const words = `hunt --system ${tested} --baseline ${baseline} --environment sim --seed 1 --seeds 1 --no-explain`;
  const { stdout, stderr } = await callBallotproof(...words.split(' '), '--store', store);
  expect(summaryOf(stdout), stderr).toMatch(expected);
});
