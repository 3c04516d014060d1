import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { orElse, unwrapped, waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import { objectsOfDirectory } from '../harness/cluster/docker/testing/engine-objects.ts';
import { type Started, startBallotproof } from './testing/start-ballotproof.ts';

let store: string;
beforeEach(() => {
  store = testFolder('ballotproof-docker-');
});

function start(...args: readonly string[]): Started {
  return startBallotproof(...args, '--store', store);
}

const run = ['run', '--environment', 'docker', '--nodes', '3', '--seed', '7', '--rate', '80'];

/** The containers and networks of the run in `store/latest`. */
function owned(): Promise<readonly string[]> {
  return objectsOfDirectory(realpathSync(join(store, 'latest')));
}

async function untilOpsAre(count: number): Promise<void> {
  const history = join(store, 'latest', 'history.jsonl');
  const hasOps = (): boolean => {
    // It throws if the run has not opened its directory yet.
    return orElse(() => readFileSync(history, 'utf8').split('\n').length > count, false);
  };
  expect(await waitUntil(hasOps, { timeoutMs: 120_000, everyMs: 100 })).toBe(true);
}

describe('a run in docker', { tags: ['docker'] }, () => {
  test('of a correct cluster is valid, has evidence, and leaves nothing in the engine', async () => {
    const { status, stdout } = await start(...run, '--time-limit', '18', '--nemesis-interval', '6', '--json').ended;
    const results = JSON.parse(stdout) as { verdict: string; evidence: string[]; findings: unknown };
    expect([status, results.verdict], JSON.stringify(results.findings)).toEqual([0, 'valid']);
    expect(results.evidence.join('\n')).toMatch(/kill: 1 of 1 faults took effect/);
    expect(await owned()).toEqual([]);

    const replay = await startBallotproof('replay', join(store, 'latest')).ended;
    expect([replay.status, replay.stdout]).toEqual([0, expect.stringContaining('every node behaved identically')]);
  });

  test('that is interrupted is healed, checked and cleaned up', async () => {
    const { child, ended } = start(...run);
    await untilOpsAre(300);
    expect(await owned()).toHaveLength(7);
    child.kill('SIGINT');
    const { status, stdout } = await ended;
    expect([status, unwrapped(stdout)]).toEqual([2, expect.stringContaining('interrupted: partial run checked')]);
    expect(await owned()).toEqual([]);
  });

  test('whose controller is killed leaves a checkable history, and containers that clean removes', async () => {
    const { child, ended } = start(...run);
    await untilOpsAre(300);
    child.kill('SIGKILL');
    await ended;
    expect(await owned()).toHaveLength(7);
    const cleaned = await start('clean').ended;
    // Any other run on this machine may remove them first, so only the result counts.
    expect([cleaned.status, await owned()], cleaned.stdout).toEqual([0, []]);
  });
});
