import { mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { type Simulated, simulate } from './testing/simulate.ts';

function call(words: readonly string[], sources: Readonly<Record<string, string>> = {}): Promise<Simulated> {
  return simulate('mounts.py', { args: ['--call', ...words], sources: { image: '/', ...sources } });
}

describe('in a simulation', { tags: ['simulator', 'python3'] }, () => {
  test('no write reaches the real machine through a link', async () => {
    const folder = testFolder('ballotproof-links-');
    const real = join(folder, 'real');
    for (const name of ['real', 'nested']) mkdirSync(join(folder, name));
    const links = {
      absolute: real,
      relative: 'real',
      chain: 'absolute',
      dangling: `${real}/absent`,
      'nested/out': real,
    };
    for (const [name, target] of Object.entries(links)) symlinkSync(target, join(folder, name));
    const names = ['absolute', 'relative', 'chain', 'dangling', 'nested'];
    using run = await call(
      ['through_links', real, ...names],
      Object.fromEntries(names.map((name) => [name, join(folder, name)])),
    );
    expect(readdirSync(real)).toEqual([]);
    expect(run.logs).toEqual(['logged\nFalse\n', 'new\n'.repeat(5), 'new\n'.repeat(5)]);
  });

  test('a restart empties a folder in memory, but not a volume inside it', async () => {
    using run = await call(['volume_in_memory_folder']);
    expect(run.logs[1]).toBe('/mnt/state /mnt/state/kept\n');
  });

  test('a power failure hits a volume that a job has prepared', async () => {
    using run = await call(['shared_disk']);
    expect(run.logs).toEqual(['False\nTrue\n', 'formatted\n', '']);
  });

  test('state outside the disk is reported, unlike a log or a pid file', async () => {
    using run = await call(['state_elsewhere']);
    expect(run.end.offDisk).toEqual([{ node: 'n3', path: '/var/tmp/state', volume: null, isState: true }]);
  });
});
