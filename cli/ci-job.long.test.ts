import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Subprocess } from 'execa';
import { describe, expect, test } from 'vitest';
import { type CiRunner, ciRunner } from './testing/ci-runner.ts';

const checkout = join(import.meta.dirname, '..');
const faults = '--when function=save_values --nemesis crash+power --nemesis-interval 0.1 --rate 40 --concurrency 2';
const hunt = `hunt --system kv.yaml --environment sim --workers 1 ${faults}`;

/** A user's project without Ballotproof. Its store loses data in a crash, unless it is built with `-DFIXED`. */
function runnerWithStore(...flags: readonly string[]): CiRunner {
  const runner = ciRunner();
  const source = join(import.meta.dirname, 'testing/compacting-store.c');
  execFileSync('cc', ['-O2', '-g', ...flags, '-o', join(runner.project, 'kv'), source]);
  const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
  runner.write('project/kv.yaml', `nodes: 1\nprocess: exec ./kv {port} {data}\n${clients}\n`);
  return runner;
}

describe('the job of the action', { tags: ['simulator', 'python3', 'cc'], timeout: 300_000 }, () => {
  test('fails with the explanation of a finding, and its archive has the files that the summary names', async () => {
    const { job, folder } = runnerWithStore();
    const { status, summary, outputs, log } = await job(checkout, `${hunt} --seed 1`);
    expect(summary).toMatch(/^# Ballotproof found a problem.*\n\n```text\nINVALID: [^]*^Trigger: +a kill of n1/m);
    expect(log).toMatch(/^::error title=.*::INVALID: /m);
    expect([status, outputs['has-memory'], outputs['has-nights']]).toEqual([1, 'true', 'false']);

    execFileSync('tar', ['-xzf', outputs['archive'] ?? ''], { cwd: folder });
    const named = summary.match(/(?<= )store\/\S+/g) ?? [];
    expect(named).toContainEqual(expect.stringMatching(/hunt\.html$/));
    expect(named.filter((path) => !existsSync(join(folder, path)))).toEqual([]);
  });

  test('passes with the fixed system', async () => {
    const { status, summary } = await runnerWithStore('-DFIXED').job(checkout, `${hunt} --seed 1 --seeds 1`);
    expect([status, summary]).toEqual([0, expect.stringMatching(/^# Ballotproof passed.*\n\n```text\nVALID: /)]);
  });

  test('shows and uploads the finding of a cancelled night, and the next job knows it from the cache', async () => {
    const { job, write, project, folder } = runnerWithStore();
    // A night draws its own seeds, so this store has to fail with any of them: each start erases its data.
    write('project/kv.yaml', readFileSync(join(project, 'kv.yaml'), 'utf8').replace('exec', 'rm -f {data}/*; exec'));
    const kills = 'hunt --system kv.yaml --environment sim --workers 1 --nemesis kill --nemesis-interval 1 --rate 40';
    write('project/nightly.yaml', `time-limit: 1h\ntests:\n  - ${kills} --continue --no-explain --time-limit 10m\n`);
    const started = Promise.withResolvers<Subprocess['kill']>();
    const ending = job(checkout, 'nightly nightly.yaml', {}, (child) => started.resolve(child.kill.bind(child)));
    await expect
      .poll(() => readFileSync(join(folder, 'summary'), 'utf8'))
      .toContain('# RED')
      .finally(() => void started.promise.then((signal) => signal('SIGINT')));
    const { status, summary, outputs } = await ending;
    expect([status, summary]).toEqual([1, expect.stringMatching(/^RED: [^]*^# RED: /m)]);

    execFileSync('tar', ['-xzf', outputs['archive'] ?? ''], { cwd: folder });
    const [cached = ''] = globSync('store/nights/*/summary.json', { cwd: folder });
    const { first } = JSON.parse(readFileSync(join(folder, cached), 'utf8')).findings[0];
    expect(readFileSync(join(folder, cached, '../junit.xml'), 'utf8')).toContain('<failure');
    expect(existsSync(join(folder, 'store', first.directory, 'plan.json'))).toBe(true);

    expect(JSON.parse(outputs['new-bugs'] ?? '')).toContainEqual(expect.objectContaining({ id: first.bug }));

    rmSync(join(project, 'store'), { recursive: true });
    cpSync(join(folder, cached), join(project, cached));
    const next = await job(checkout, 'nightly nightly.yaml --time-limit 1s');
    const [latest = ''] = globSync('store/nights/*/junit.xml', { cwd: project });
    expect([1, 2], next.log).toContain(next.status);
    expect(next.outputs).toMatchObject({ 'new-bugs': '[]', 'open-bugs': outputs['new-bugs'], 'fixed-bugs': '[]' });
    expect(readFileSync(join(project, latest, '../summary.json'), 'utf8')).toContain(first.fingerprint);
  });

  test('shows the summary of a night, and never that of a night from the cache', async () => {
    const { job, write, project, folder } = runnerWithStore();
    write('project/nightly.yaml', `time-limit: 1s\ntests:\n  - ${hunt}\n`);
    const first = await job(checkout, 'nightly nightly.yaml');
    expect(first).toMatchObject({ status: 2, outputs: { 'has-nights': 'true' } });
    expect(first.summary).toMatch(/^# UNKNOWN: [^]*not run, for lack of time/);

    const [cached = ''] = globSync('store/nights/*/summary.json', { cwd: project });
    cpSync(join(project, cached), join(folder, cached));
    rmSync(join(project, 'store'), { recursive: true });
    cpSync(join(folder, cached), join(project, cached));
    write('project/nightly.yaml', 'tests: [run bnak]\n');
    const second = await job(checkout, 'nightly nightly.yaml');
    expect(second).toMatchObject({ status: 254, summary: expect.stringMatching(/^# RED: [^]*did not start/) });
  });
});
