import { join } from 'node:path';
import { expect, test } from 'vitest';
import { mockCluster } from '../../cluster/remote/testing/mock-cluster.ts';
import { NightFiles } from '../night-files.ts';
import { nightOnWorkers } from './night-on-workers.ts';

const say = (): void => {};
const found = { verdict: 'invalid', sentence: 'lost', fingerprint: 'f', directory: null, reproduce: '' } as const;

test.each([
  ['was cancelled', AbortSignal.abort()],
  ['stopped after an error', new AbortController().signal],
])('a night on workers that %s answers with the findings of its journal', async (words, signal) => {
  const { folder } = await mockCluster();
  const files = NightFiles.create(join(folder, 'store'), 'tests: [run set]', new Date());
  files.journal.add({ ...found, kind: 'test', command: 'run set', seed: 1, tookMs: 1 });
  const summary = await nightOnWorkers(files.suitePath, {
    store: files.store,
    // This name is refused before an image is built.
    cluster: { namespace: 'tests', registry: '?' },
    workers: 1,
    runner: { stop: signal, say, log: say, show: say, run: () => Promise.reject(new Error('no run is expected')) },
    trials: new Map(),
    refuseWrongCommands: async () => {},
    buildImages: async () => {},
    shrinksPlan: async () => false,
    signal,
    abandon: signal,
    say,
  });
  expect(summary).toMatchObject({ verdict: 'red', isUnfinished: true, doubts: [expect.stringContaining(words)] });
  expect(files.summary).toEqual(summary);
});
