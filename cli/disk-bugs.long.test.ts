import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { python } from '../harness/cluster/simulated/testing/simulate.ts';
import { callBallotproof } from './testing/call-ballotproof.ts';

const firstStart = 'crash --when any --episodes first-start --time-limit 1';
const windows = (faults: string, count: number): string => `${faults} --nemesis-interval 3 --time-limit ${3 * count}`;

async function outputOf(bug: string, faults: string, store = 'slot-store.py', file?: object): Promise<string> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-disk-'));
  const definition = {
    nodes: 1,
    process: `exec ${python()} -S ${join(import.meta.dirname, 'testing', store)} {port} {data} ${bug}`,
    needsFolderSync: store === 'slot-store.py',
    promisesRecovery: true,
    register: { read: 'GET /{key}', write: 'PUT /{key}/{value}' },
  };
  const [system, steps] = [join(folder.path, 'slots.yaml'), join(folder.path, 'test.yaml')];
  writeFileSync(system, JSON.stringify(definition));
  writeFileSync(steps, JSON.stringify({ system: './slots.yaml', steps: [faults], ...file }));
  const words = file
    ? `retest ${steps} --seeds 1 --workers 1`
    : `run register --system ${system} --environment sim --seed 1 --rate 10 --nemesis ${faults}`;
  const { stdout, stderr } = await callBallotproof(...words.split(' '), '--store', join(folder.path, 'store'));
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
  ])('with the bug %s under %s', async (bug, faults, expected) => {
    expect(await outputOf(bug, faults)).toMatch(expected);
  });

  test.each([
    ['refuses-torn', false, /^INVALID.*torn record/s],
    ['refuses-torn', true, /^VALID/],
    ['skips-folder', true, /^INVALID/],
  ])('with the bug %s, if realPower is %s', async (bug, realPower, expected) => {
    expect(await outputOf(bug, 'crash:before-sync+power@all', undefined, { realPower, rounds: 6 })).toMatch(expected);
  });

  test.each([
    ['none', /^VALID/],
    ['ignores-count', /^INVALID/],
  ])('that replaces its file, with the bug %s on a disk that fills', async (bug, expected) => {
    expect(await outputOf(bug, windows('disk:full', 2), 'file-store.py')).toMatch(expected);
  });
});

test.each([
  ['none', /^VALID/],
  ['needs-header', /^INVALID: n1 cannot start after a crash in the first start.*no header/],
])(
  'a simulated image with the bug %s is crashed in its first start',
  { tags: ['docker', 'simulator'] },
  async (bug, expected) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-disk-'));
    const system = join(folder.path, 'headers.yaml');
    const image = {
      dockerfile: join(import.meta.dirname, 'testing/header-store'),
      command: `exec perl /server.pl ${bug}`,
    };
    const register = { read: 'GET /{key}', write: 'PUT /{key}/{value}' };
    writeFileSync(system, JSON.stringify({ ...image, nodes: 1, port: 8080, data: ['/data'], register }));
    const words = `run register --system ${system} --environment sim --seed 1 --rate 10 --nemesis ${firstStart}`;
    const { stdout, stderr } = await callBallotproof(...words.split(' '), '--store', join(folder.path, 'store'));
    expect(`${unwrapped(stdout)}${stderr}`).toMatch(expected);
  },
);
