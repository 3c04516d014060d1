import { existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { orElse } from '#foundation';
import { endingMarks } from '#harness/run';
import { watchedCommand } from '../testing/watched-command.ts';

const calm = '--nemesis none --rate 10 --seed 1 --time-limit 3600';

describe('a command ends', { tags: ['python3'] }, () => {
  test('at a second signal, with its nodes, although its main thread is stuck', async () => {
    vi.stubEnv('BALLOTPROOF_SENDS_RESULTS', '1');
    const command = watchedCommand(`run register --environment process ${calm}`, { isStuck: true });
    vi.unstubAllEnvs();
    await expect.poll(command.stderr).toContain('stuck\n');
    expect(command.left().length).toBeGreaterThan(2);
    command.kill('SIGINT');
    command.kill('SIGTERM');
    expect(await command.ended).toBe('SIGKILL');
    expect(command.stderr()).toContain(
      `${endingMarks.hang}the command was killed, because it was aborted, and its main`,
    );
    await expect.poll(command.left).toEqual([]);
  });

  test('when the working folder of its hunt is deleted', { tags: ['simulator'] }, async () => {
    const command = watchedCommand(`hunt --environment sim --workers 1 --nemesis-interval 1 ${calm}`);
    await expect.poll(command.stderr).toContain('run 1: ');
    // The hunt adds and removes files meanwhile. Then `rmSync` throws, or returns although the folder is still there.
    while (existsSync(command.folder)) orElse(() => rmSync(command.folder, { recursive: true }), undefined);
    expect(await command.ended).toBe(254);
    expect(command.stderr()).toMatch(
      /^the (working folder|store) \S+ was deleted or moved, so the command has stopped\.\n$/m,
    );
    await expect.poll(command.left).toEqual([]);
  });

  test('when the store of its run is moved', async () => {
    const command = watchedCommand(`run register --environment process ${calm}`);
    await expect.poll(command.stderr).toContain('\nrunning the workload ');
    renameSync(join(command.folder, 'store'), join(command.folder, 'other'));
    expect(await command.ended).toBe(254);
    expect(command.stderr()).toMatch(/^the store \S+ was deleted or moved/m);
    await expect.poll(command.left).toEqual([]);
  });
});
