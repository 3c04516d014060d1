import { existsSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { ActiveFault, ClockMode, ClockSkew, Cluster } from '#interfaces';
import { ProcessEnvironment } from '../../process/process-environment.ts';
import { standInSystem } from '../../testing/stand-in-system.ts';
import { faketimeRemedy } from './faketime.ts';
import { overwriteClockFile } from './testing/overwrite-clock-file.ts';

const never = new AbortController().signal;

let directory = '';
let clusters: Cluster[] = [];

beforeEach(() => {
  directory = testFolder('clock-fault-');
  clusters = [];
});

afterEach(async () => {
  for (const cluster of clusters) await cluster[Symbol.asyncDispose]();
});

test('without libfaketime, wall clocks jump until healing, and a wrong rate is refused', async () => {
  const environment = new ProcessEnvironment({ faketimeLibrary: null });
  const { faults, missing } = await environment.capabilities();
  expect(faults).toContain('clock');
  expect(missing['clock:rate']).toBe(faketimeRemedy);
  await expect(start('rate', environment)).rejects.toThrow(faketimeRemedy);
  const fault = await inject(await start('wall', environment), { n1: { kind: 'jump', offsetMs: -45_000 } });
  expect(await fault.probe(never)).toMatchObject({ effective: true, healed: false });
  await fault.heal(never);
  expect(await fault.probe(never)).toMatchObject({ effective: false, healed: true });
});

test('clocks cannot be changed on nodes started without a clock mode', async () => {
  const cluster = await start(null);
  await expect(inject(cluster, { n1: { kind: 'jump', offsetMs: 500 } })).rejects.toMatchObject({
    code: 'CLOCKS_LEFT_ALONE',
  });
});

describe('with libfaketime', { tags: ['faketime'] }, () => {
  test.each<Readonly<Record<string, ClockSkew>>>([
    { n1: { kind: 'jump', offsetMs: 60_000 }, n2: { kind: 'jump', offsetMs: 200 } },
    { n1: { kind: 'jump', offsetMs: -45_000 } },
    { n1: { kind: 'strobe', offsetsMs: [-5_000, 700], everyMs: 60 } },
  ])('wall clocks follow %o until healing, and monotonic clocks stay correct', async (skews) => {
    const cluster = await start('wall');
    const fault = await inject(cluster, skews);
    const seen = await fault.probe(never);
    expect(seen).toMatchObject({ effective: true, healed: false });
    expect(seen.clocks?.map(({ node }) => node)).toEqual(['n1', 'n2']);
    for (const { monotonicMs } of seen.clocks ?? []) expect(Math.abs(monotonicMs)).toBeLessThan(100);
    await fault.heal(never);
    expect(await fault.probe(never)).toMatchObject({ effective: false, healed: true });
    expect(cluster.unexpectedExits()).toEqual([]);
  });

  test('both clocks run at the set rate, never step back when it changes, and keep their lead', async () => {
    const cluster = await start('rate');
    for (const [n1, n2] of [
      [1.1, 0.9],
      [0.9, 1.1],
    ] as const) {
      const fault = await inject(cluster, { n1: { kind: 'rate', rate: n1 }, n2: { kind: 'rate', rate: n2 } });
      expect(await fault.probe(never)).toMatchObject({ effective: true, healed: false });
      await fault.heal(never);
      expect(await fault.probe(never)).toMatchObject({ effective: false, healed: true });
    }
    // On an overloaded machine a process may begin later than recorded.
    expect(await wentBackMs(cluster, 'n1')).toBeLessThan(20);
    expect(await wentBackMs(cluster, 'n2')).toBeLessThan(20);
  });

  test('the clocks of a node can still be changed after a kill and a restart', async () => {
    const cluster = await start('rate');
    const kill = await cluster.faults.inject({ kind: 'kill', nodes: ['n1'] }, never);
    await kill.heal(never);
    const fault = await inject(cluster, { n1: { kind: 'rate', rate: 1.08 } });
    expect(await fault.probe(never)).toMatchObject({ effective: true });
    await cluster.faults.healAll(never);
    expect(await fault.probe(never)).toMatchObject({ healed: true });
  });

  test('a killed node leaves no shared memory behind', async () => {
    const cluster = await start('wall');
    const { pid } = (await cluster.status('n1', 2_000)) as unknown as Readonly<{ pid: number }>;
    await cluster.faults.inject({ kind: 'kill', nodes: ['n1'] }, never);
    expect(existsSync(`/dev/shm/faketime_shm_${pid}`)).toBe(false);
    expect(existsSync(`/dev/shm/sem.faketime_sem_${pid}`)).toBe(false);
  });

  describe('the probe detects a sabotaged fault:', () => {
    test('a changed control file', async () => {
      const cluster = await start('wall');
      const fault = await inject(cluster, {
        n1: { kind: 'jump', offsetMs: 5_000 },
        n2: { kind: 'jump', offsetMs: 5_000 },
      });
      overwriteClockFile(directory, 'n2', '+0 x1');
      const seen = await fault.probe(never);
      expect(seen).toMatchObject({ effective: false, healed: false });
      // A slow response makes a reading imprecise. The probe accepts an error of 100 ms.
      expect(seen.evidence).toMatch(/^n1's wall clock is \d{4} ms ahead .*; n2's wall clock is \d{1,3} ms /);
    });

    test('a wrong rate', async () => {
      const cluster = await start('rate');
      const fault = await inject(cluster, { n1: { kind: 'rate', rate: 1.1 } });
      overwriteClockFile(directory, 'n1', '+0 x1.04');
      expect(await fault.probe(never)).toMatchObject({ effective: false });
    });

    test('a healed clock that is changed again', async () => {
      const cluster = await start('wall');
      const fault = await inject(cluster, { n1: { kind: 'jump', offsetMs: 5_000 } });
      await fault.heal(never);
      overwriteClockFile(directory, 'n1', '+5 x1');
      expect(await fault.probe(never)).toMatchObject({ healed: false });
    });

    test('a library that is missing when the node starts', async () => {
      const cluster = await start('wall', new ProcessEnvironment({ faketimeLibrary: '/nowhere/libfaketime.so.1' }));
      const fault = await inject(cluster, { n1: { kind: 'jump', offsetMs: 5_000 } });
      expect(await fault.probe(never)).toMatchObject({ effective: false });
    });
  });
});

async function start(clockMode: ClockMode | null, environment = new ProcessEnvironment()): Promise<Cluster> {
  const place = { runId: 'run-1', directory, seed: 1, clockMode };
  const cluster = await environment.start(standInSystem(['n1', 'n2']), place, never);
  clusters.push(cluster);
  return cluster;
}

function inject(cluster: Cluster, skews: Readonly<Record<string, ClockSkew>>): Promise<ActiveFault> {
  return cluster.faults.inject({ kind: 'clock', variant: 'trial', skews }, never);
}

async function wentBackMs(cluster: Cluster, node: string): Promise<number> {
  const status = (await cluster.status(node, 2_000)) as unknown as Readonly<{ wentBackMs: number }>;
  return status.wentBackMs;
}
