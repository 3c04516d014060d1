import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { endIdleSupervisors } from '#harness/cluster';
import { prepareTests, runAndReport } from '#harness/run';
import { readSimulationRecord, runFiles } from '#harness/stored';
import { loadSystem } from '#systems';
import { tinyRun } from './testing/tiny-runs.ts';
import { type TinyStore, tinyStore } from './testing/tiny-store.ts';

// These tests run alone: a warm supervisor is replaced whenever the mounts of the machine change, and other tests mount disks.

/** The ids of their `unshare`. */
function supervisors(): readonly string[] {
  const children = readFileSync(`/proc/self/task/${process.pid}/children`, 'latin1').match(/\d+/g) ?? [];
  return children.filter((pid) => readFileSync(`/proc/${pid}/cmdline`, 'latin1').includes('simulator/main.'));
}

describe('a warm supervisor', { tags: ['simulator', 'cc'] }, () => {
  let store: TinyStore;
  let system: string;
  beforeAll(async () => {
    await endIdleSupervisors(); // those of other files
    store = tinyStore();
    system = store.build('plain', []);
  });
  afterEach(async () => {
    vi.unstubAllEnvs();
    await endIdleSupervisors();
  });
  afterAll(() => store[Symbol.dispose]());

  test('makes the same run as a new one and as a traced controller, and keeps no descriptor or mount', async () => {
    const first = await tinyRun(store, { system, seed: 1 });
    const [pid] = supervisors();
    const held = (): unknown => [
      readFileSync(`/proc/${pid}/root/proc/1/mountinfo`, 'latin1'),
      readdirSync(`/proc/${pid}/root/proc/1/fd`),
      readdirSync(`/proc/${pid}/root/proc`).filter((name) => /^\d/.test(name)),
    ];
    const before = held();
    await tinyRun(store, { system, seed: 5 });
    const again = await tinyRun(store, { system, seed: 1 });
    expect([supervisors(), held()]).toEqual([[pid], before]);
    vi.stubEnv('BALLOTPROOF_TRACE_CONTROLLER', 'on');
    const traced = await tinyRun(store, { system, seed: 1 });
    expect([first, traced].map((run) => run.hasInnerController)).toEqual([true, undefined]);
    for (const { hash, files } of [again, traced]) expect([hash, files]).toEqual([first.hash, first.files]);
    await endIdleSupervisors();
    expect(supervisors()).toEqual([]);
  });

  test('is not kept after an interrupt', async () => {
    const stop = new AbortController();
    const onEvent = ({ kind }: Readonly<{ kind: string }>): void => void (kind === 'op' && stop.abort());
    await tinyRun(store, { system, seed: 5, timeLimit: 3600, signal: stop.signal, onEvent });
    expect(supervisors()).toEqual([]);
  });

  test('starts again with a traced controller if the inner one would start a program', async () => {
    const tested = await loadSystem(store.build('asking', [], 'ready: { command: "true" }'));
    const options = { store: join(store.folder, 'store'), say: () => undefined };
    const request = { environment: 'sim', nemesis: 'none', timeLimit: '1', rate: '20' };
    const never = new AbortController().signal;
    for (const planned of await prepareTests(tested, request, options)) {
      const misjudged = { ...planned, profile: { ...planned.profile, sendsOnlyRequests: true } };
      const { results } = await runAndReport(misjudged, { ...options, stop: never, abandon: never });
      expect(results.facts.simulation?.packets).toBeGreaterThan(20);
      expect(readSimulationRecord(runFiles(results.directory))).not.toHaveProperty('hasInnerController');
    }
    expect.assertions(2);
  });
});
