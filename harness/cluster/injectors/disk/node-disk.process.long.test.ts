import { mkdir, mkdtemp, open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { NodeDisk, removeDisks } from './node-disk.ts';
import { runProgram } from './run-program.ts';

describe('the disk of a node', { tags: ['disks'] }, () => {
  let run = '';
  let disk: NodeDisk;
  beforeAll(async () => {
    run = await mkdtemp(join(tmpdir(), 'own-disk-'));
    disk = await NodeDisk.create(join(run, 'nodes', 'n1', 'data'));
  });
  afterAll(async () => {
    await removeDisks(run);
    await rm(run, { recursive: true, force: true });
  });

  async function write(name: string, isSynced: boolean): Promise<void> {
    const file = await open(join(disk.mountPoint, name), 'w');
    await file.write('something');
    if (isSynced) await file.sync();
    await file.close();
  }

  test('loses unsynced data on a power failure, and nothing else', async () => {
    await write('synced', true);
    await write('unsynced', false);
    expect(await disk.losePower()).toBe(true);
    expect(await readFile(join(disk.mountPoint, 'synced'), 'utf8')).toBe('something');
    expect(await readFile(join(disk.mountPoint, 'unsynced'), 'utf8').catch(() => '')).toBe('');
  });

  test('knows whether a byte was read, also if its file is gone', async () => {
    const path = join(disk.mountPoint, 'watched');
    await writeFile(path, Buffer.alloc(2 ** 23, 1));
    const byte = await disk.watchRead(path, 5);
    onTestFinished(() => byte.close?.());
    expect(await byte.wasRead()).toBe(false);
    await using file = await open(path);
    await file.read(Buffer.alloc(1), 0, 1, 2 ** 23 - 1);
    expect(await byte.wasRead()).toBe(false);
    await file.read(Buffer.alloc(10), 0, 10, 0);
    await rm(path);
    expect(await byte.wasRead()).toBe(true);
  });

  test('keeps synced data over a power failure while another mount holds its file system', async () => {
    const holder = join(run, 'holder');
    await mkdir(holder);
    await runProgram('mount', '--bind', disk.mountPoint, holder);
    try {
      await write('held', true);
      expect(await disk.losePower()).toBe(true);
      expect(await readFile(join(disk.mountPoint, 'held'), 'utf8')).toBe('something');
      expect(await disk.tryWrite()).toBeTypeOf('number');
    } finally {
      await runProgram('umount', holder);
      await rm(holder, { recursive: true });
    }
  });

  test('refuses every fault when it is not mounted, and spares the file system around it', async () => {
    const folder = join(disk.mountPoint, 'inner');
    const inner = await NodeDisk.create(join(folder, 'data'));
    await runProgram('umount', inner.mountPoint);
    for (const fault of ['losePower', 'breakDown', 'fill', 'slowDown'] as const) {
      await expect(inner[fault]()).rejects.toThrow('No disk is mounted');
    }
    await rm(folder, { recursive: true });
    expect(await disk.tryWrite()).toBeTypeOf('number');
  });

  test('can be filled and emptied again', async () => {
    await disk.fill();
    expect(await disk.tryWrite()).toBe('full');
    await disk.empty();
    expect(await disk.tryWrite()).toBeTypeOf('number');
  });

  test('stays slow until it is sped up again', async () => {
    await disk.slowDown();
    const times = [await disk.tryWrite(), await disk.tryWrite(), await disk.tryWrite()].map(Number);
    await disk.speedUp();
    expect(Math.max(...times)).toBeGreaterThan(70);
    expect(await disk.tryWrite()).toBeTypeOf('number');
  });

  test('fails, and keeps its files when it is repaired', async () => {
    await write('before', true);
    await disk.breakDown();
    expect(await disk.tryWrite()).toBe('broken');
    await disk.repair();
    expect(await readFile(join(disk.mountPoint, 'before'), 'utf8')).toBe('something');
  });

  test('leaves its contents as ordinary files at the end of the run', async () => {
    await write('journal', true);
    await removeDisks(run);
    expect(await readdir(join(run, 'nodes', 'n1'))).toEqual(['data']);
    expect(await readFile(join(run, 'nodes', 'n1', 'data', 'journal'), 'utf8')).toBe('something');
    expect(await readFile('/proc/self/mounts', 'utf8')).not.toContain(run);
  });
});
