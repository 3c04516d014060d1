import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { HuntedSystem } from '#harness/search';
import { callBallotproof } from '../testing/call-ballotproof.ts';

const source = join(import.meta.dirname, '../testing/compacting-store.c');
const faults = '--when function=save_values --nemesis crash+power --nemesis-interval 0.3 --rate 40 --concurrency 2';

/** A store that empties its journal before it has saved the values again. */
function inNewFolder() {
  const folder = testFolder('ballotproof-explained-');
  execFileSync('cc', ['-O2', '-g', '-o', join(folder, 'kv'), source]);
  const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
  writeFileSync(join(folder, 'kv.yaml'), `nodes: 1\nprocess: exec ./kv {port} {data}\n${clients}\n`);
  const hunt = `hunt --system ${join(folder, 'kv.yaml')} --environment sim ${faults}`;
  const call = (words: string) => callBallotproof(...words.split(' '), '--store', join(folder, 'store'));
  return { folder, call, hunt };
}

describe('a simulated finding', { tags: ['simulator', 'python3', 'cc'], timeout: 300_000 }, () => {
  test('is explained by runs that are stored, repeat, and are the same up to the trigger', async () => {
    const { folder, call, hunt } = inNewFolder();
    const { failures }: HuntedSystem = JSON.parse((await call(`${hunt} --seed 1 --workers 2 --json`)).stdout);
    const [explained] = failures[0]?.explanations ?? [];
    const { failingTwin, passingTwin, result } = explained?.directories ?? {};
    expect(explained?.trigger?.text).toMatch(/^a kill of n1 .*save_values/);
    expect(explained?.notNeeded).toContain('the loss of unsynced data');
    expect(explained?.enough?.steps).toHaveLength(1);
    expect(explained?.enough?.failedSeeds.length).toBeGreaterThan(0);

    const before = (directory: string | null | undefined): readonly string[] =>
      readFileSync(`${directory}/history.jsonl`, 'utf8')
        .split('\n')
        .filter((line) => line !== '' && !line.includes('"nemesis"'))
        .filter((line) => JSON.parse(line).timeNs < ((explained?.trigger?.atMs ?? 0) - 1) * 1e6);
    const original = explained?.trigger?.isOfShortRun ? failingTwin : failures[0]?.directory;
    expect(before(original).length).toBeGreaterThan(20);
    for (const twin of [failingTwin, passingTwin]) expect(before(twin)).toEqual(before(original));
    expect((await call(`replay ${result}`)).stdout).toMatch(/^INVALID: the same run/);
    expect((await call(`replay ${passingTwin}`)).stdout).toMatch(/^(VALID|UNKNOWN): the same run/);
    expect(readFileSync(`${failingTwin}/report.html`, 'utf8')).toContain('The failing run beside a passing run');
    expect(JSON.parse(readFileSync(`${result}/found-plan.json`, 'utf8')).seed).toBe(failures[0]?.seed);

    const archive = join(folder, 'bug.tar.gz');
    await callBallotproof('export', `${failures[0]?.directory}`, '--out', archive);
    expect(execFileSync('tar', ['-xOf', archive, 'bug/README.md'], { encoding: 'utf8' })).toContain(
      '## What experiments show',
    );

    // The archive lacks the short run, but another architecture still gets its steps.
    execFileSync('tar', ['-xf', archive], { cwd: folder });
    const record = join(folder, 'bug/run/simulation.json');
    const architecture = process.arch === 'x64' ? 'arm64' : 'x64';
    writeFileSync(record, JSON.stringify({ ...JSON.parse(readFileSync(record, 'utf8')), architecture }));
    const found = await call(`replay ${folder}/bug/run --system ${folder}/kv.yaml`);
    expect(unwrapped(found.stdout)).toMatch(/^INVALID: [^]*The local run has the explained steps.* It repeats exactly/);
  });

  test('is avoided by a hunt that goes on, and listed once', async () => {
    const { call, hunt } = inNewFolder();
    const { stdout, stderr } = await call(`${hunt} --seed 1 --seeds 2 --workers 1 --continue --json`);
    const { failures, avoided, avoidingRuns, runs }: HuntedSystem = JSON.parse(stdout);
    expect([failures.length, avoided, avoidingRuns]).toEqual([1, [failures[0]?.sentence], 1]);
    expect(stderr).toContain('most further runs avoid the triggers found');
    expect([runs.invalid, runs.valid + runs.unknown]).toEqual([1, 1]);
  });
});
