/** An old bug must not take the runs away from a new one that needs the same kind of fault, or the same setting. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { HuntedSystem } from '#harness/search';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { type TinyStore, tinyStore } from '../testing/tiny-store.ts';

const options = '--environment sim --workers 1 --rate 5 --nemesis-interval 1 --continue --json';

async function hunted(store: TinyStore, keys: readonly string[], words: string): Promise<HuntedSystem> {
  const definition = join(store.folder, 'kv.yaml');
  const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
  writeFileSync(definition, ['nodes: 1', clients, ...keys].join('\n'));
  return JSON.parse((await store.call('hunt', '--system', definition, ...`${options} ${words}`.split(' '))).stdout);
}

describe('a hunt that has met a bug', { tags: ['simulator', 'cc'] }, () => {
  test('finds a second one behind kills, although each kill meets the first', async () => {
    using store = tinyStore(callBallotproof);
    store.build('plain', ['crashesAtStart']);
    const keys = [
      'process: if [ {batch} = 4 ] && [ -e {data}/running ]; then echo batch is torn; fi; exec plain/server {port} {data}',
      'alarms: [batch is torn]',
      'settings: { batch: 1 }',
      'hunt: { settings: { batch: [1, 2, 3, 4] } }',
    ];
    const { failures, runs, avoidedSteps } = await hunted(store, keys, '--nemesis kill,pause --seed 13 --seeds 5');
    expect(failures.map(({ sentence, run }) => [sentence, run])).toEqual([
      [expect.stringContaining('SIGABRT'), 1],
      [expect.stringContaining('batch is torn'), 5],
    ]);
    expect([runs.valid, avoidedSteps]).toEqual([2, ['kill']]);
  });

  test('finds a second one behind a setting, although each run with it has failed', async () => {
    using store = tinyStore(callBallotproof);
    store.build('plain', []);
    const keys = [
      'process: case {mode}{batch} in lazy4) echo batch is torn;; lazy*) echo cache is cold;; esac; exec plain/server {port} {data}',
      'alarms: [batch is torn, cache is cold]',
      'settings: { mode: eager, batch: 1 }',
      'hunt: { settings: { mode: [eager, lazy], batch: [1, 2, 3, 4] } }',
    ];
    const { failures } = await hunted(store, keys, '--nemesis none --no-explain --seed 9 --seeds 4');
    expect(failures.map(({ sentence, count }) => [sentence, count])).toEqual([
      [expect.stringContaining('cache is cold'), 2],
      [expect.stringContaining('batch is torn'), 1],
    ]);
  });
});
