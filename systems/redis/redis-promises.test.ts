import { expect, test } from 'vitest';
import { settingsOf } from '../../definitions/speaks/testing/settings-of.ts';
import { redisPromises } from './redis-promises.ts';

const logged = '--appendonly yes';
const replica = '--replicaof main 6379';

test.each<readonly [string, Parameters<typeof settingsOf>, string]>([
  ['default snapshots', [['']], 'stop'],
  ['a log', [[logged]], 'kill'],
  ['the log of Bitnami', [[{ image: 'bitnami/redis' }]], 'kill'],
  ['a log that only the server reports', [[{ reported: { appendonly: 'yes', appendfsync: 'everysec' } }]], 'kill'],
  ['a synced log', [[`${logged} --appendfsync always`]], 'power'],
  ['a log that is never synced', [[`${logged} --appendfsync no`]], 'power'],
  ['a log at the primary', [[logged, replica]], 'kill'],
  ['a log only at the replica', [['', `${logged} ${replica}`]], 'recreate'],
  ['a primary without snapshots', [[{ words: ['--save', ''] }, replica]], 'stop'],
  ['a primary in memory', [[{ tmpfs: ['/data'] }, replica]], 'stop'],
  ['sentinels', [[logged, `${logged} ${replica}`], ['--sentinel']], 'stop'],
])(
  'Redis with %s gets only the faults that it has to survive, and the others are named',
  (_name, services, hardest) => {
    const { faults = [], without = [], untested = [] } = redisPromises(settingsOf(...services));
    const drawn = [...faults, ...(without.includes('kill') ? [] : ['kill'])];
    expect(['power', 'kill', 'stop', 'recreate'].find((fault) => drawn.includes(fault))).toBe(hardest);
    expect(untested.join().includes('power failures')).toBe(hardest !== 'power');
  },
);

test('clients wait for the replicas only if one of them may take over', () => {
  expect(redisPromises(settingsOf(['', replica])).traits).toEqual([]);
  expect(redisPromises(settingsOf(['', replica], ['--sentinel'])).traits).toEqual(['failover']);
  expect(redisPromises(settingsOf(['', ''], ['redis-cli --cluster create'])).traits).toEqual(['sharded', 'failover']);
});

test('a hunt waits for a new primary only if sentinels can elect one', () => {
  expect(redisPromises(settingsOf(['', replica])).elects).toBe(false);
  expect(redisPromises(settingsOf(['', replica], ['--sentinel'])).elects).toBe(true);
});
