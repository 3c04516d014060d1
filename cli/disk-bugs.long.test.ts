import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { python } from '../harness/cluster/simulated/testing/simulate.ts';

const firstStart = 'crash --when any --episodes first-start --time-limit 1';
const windows = (faults: string, count: number): string => `${faults} --nemesis-interval 3 --time-limit ${3 * count}`;

function outputOf(bug: string, faults: string, store = 'slot-store.py', file?: object): string {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-disk-'));
  const definition = {
    nodes: 1,
    process: `exec ${python()} -S ${join(import.meta.dirname, 'testing', store)} {port} {data} ${bug}`,
    needsFolderSync: store === 'slot-store.py',
    promisesRecovery: true,
    register: { read: 'GET /{key}', write: 'PUT /{key}/{value}' },
  };
  writeFileSync(join(folder.path, 'slots.yaml'), JSON.stringify(definition));
  writeFileSync(join(folder.path, 'test.yaml'), JSON.stringify({ system: './slots.yaml', steps: [faults], ...file }));
  const words = file
    ? 'retest test.yaml --seeds 1'
    : `run register --system ./slots.yaml --environment sim --seed 1 --rate 10 --nemesis ${faults}`;
  const args = [join(import.meta.dirname, '../bin/ballotproof.mjs'), ...words.split(' ')];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder.path, encoding: 'utf8' });
  return `${unwrapped(stdout)}${stderr}`;
}

describe('a simulated store', { tags: ['simulator', 'python3'] }, () => {
  test.each([
    ['none', firstStart, /^VALID/],
    ['needs-header', firstStart, /^INVALID: n1 cannot start after a crash in the first start.*no header/],
    ['awaits-header', 'kill --when log-line=formatting --time-limit 1', /^INVALID: n1 cannot start .*not ready/],
    ['never-starts', firstStart, /^(?!INVALID|UNKNOWN).*wrong option/s],
    ['none', windows('error:sync-eio,error:read-eio,power', 6), /^VALID/],
    ['repeats-sync', windows('error:sync-eio,power', 4), /^INVALID/],
    ['repeats-sync-beside-writer', windows('error:sync-eio,power', 4), /^INVALID/],
    ['none-syncs-reader-first', windows('error:sync-eio,power', 4), /^VALID/],
    ['hides-error', windows('error:read-eio', 1), /^INVALID/],
    ['skips-folder', windows('power', 1), /^INVALID/],
    ['times-itself', windows('pause', 1), /^VALID/],
  ])('with the bug %s under %s', (bug, faults, expected) => {
    expect(outputOf(bug, faults)).toMatch(expected);
  });

  test.each([
    ['refuses-torn', false, /^INVALID.*torn record/s],
    ['refuses-torn', true, /^VALID/],
    ['skips-folder', true, /^INVALID/],
  ])('with the bug %s, if realPower is %s', (bug, realPower, expected) => {
    expect(outputOf(bug, 'crash:before-sync+power@all', undefined, { realPower, rounds: 6 })).toMatch(expected);
  });

  test.each([
    ['none', /^VALID/],
    ['ignores-count', /^INVALID/],
  ])('that replaces its file, with the bug %s on a disk that fills', (bug, expected) => {
    expect(outputOf(bug, windows('disk:full', 2), 'file-store.py')).toMatch(expected);
  });
});
