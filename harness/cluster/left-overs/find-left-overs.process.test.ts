import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from '../../../cli/testing/start-ballotproof.ts';
import { NodeDisk, removeDisks } from '../injectors/disk/node-disk.ts';
import { findLeftOvers } from './find-left-overs.ts';

let store = '';
beforeEach(() => {
  store = testFolder('find-left-overs-');
});

/** Starts a program whose parent ends at once. Returns its pid. */
async function plantOrphan(): Promise<number> {
  const shell = spawn('/bin/sh', ['-c', 'sleep 60 >/dev/null 2>&1 & echo $!'], {
    env: { ...process.env, BALLOTPROOF_RUN_DIRECTORY: join(store, 'register', 'run-1') },
  });
  const output: Buffer[] = [];
  shell.stdout.on('data', (chunk: Buffer) => output.push(chunk));
  await new Promise((resolve) => shell.on('close', resolve));
  return Number(Buffer.concat(output).toString());
}

test('an orphaned process of a killed run is found, and clean reports it', async () => {
  const pid = await plantOrphan();
  try {
    expect(await findLeftOvers(store)).toContain(`process ${pid}`);
    const cleaned = await startBallotproof('clean', '--store', store).ended;
    expect([cleaned.status, cleaned.stdout]).toEqual([
      255,
      expect.stringContaining(`left over from a killed run: process ${pid}`),
    ]);
  } finally {
    process.kill(pid, 'SIGKILL');
  }
});

describe('the disk of a dead run', { tags: ['disks'] }, () => {
  test('is found as a mount and as a loop device', async () => {
    const mountPoint = join(store, 'register', 'run-1', 'nodes', 'n1', 'data');
    await NodeDisk.create(mountPoint);
    expect(await findLeftOvers(store)).toEqual(
      expect.arrayContaining([mountPoint, join(mountPoint, '..', 'disk.img')]),
    );
    await removeDisks(join(store, 'register', 'run-1'));
    expect((await findLeftOvers(store)).filter((what) => what.startsWith(store))).toEqual([]);
  });
});
