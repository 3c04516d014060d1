import { expect, test } from 'vitest';
import type { Role, RoleReach } from '#interfaces';
import { roleReach } from './role-reach.ts';
import { type TimedCall, timedHistory } from './testing/timed-history.ts';

const roles: readonly Role[] = [
  { name: 'web', nodes: ['web'], servesClients: true },
  { name: 'db', nodes: ['n1'], servesClients: false },
];
/** The seconds at which operations begin. The database is down from second 4 to second 6. */
const starts = Array.from({ length: 100 }, (_, at) => 0.01 + at * 0.1013);
const isDown = (second: number): boolean => second > 4 && second < 6;
const withEach = starts.map((second) => second * 1000 + 0.5);
const every = (ms: number): readonly number[] => Array.from({ length: 10_200 / ms }, (_, at) => at * ms);

type Links = Readonly<Record<string, readonly number[]>>;

function reachOf(links: Links | null, more: (second: number) => Partial<TimedCall> | null = () => ({})) {
  const calls = starts.flatMap((at) => (more(at) === null ? [] : { at, f: 'ask', node: 'web', ...more(at) }));
  const seen = Object.entries(links ?? {}).map(([link, timesMs]) => {
    const [from = '', to = ''] = link.split('>');
    return { from, to, timesMs };
  });
  return roleReach(roles, timedHistory(calls, [[4, 6]]), links === null ? undefined : { sinceMs: 0, links: seen })[0]
    ?.reach;
}

test.each<[string, Links, RoleReach['reach']]>([
  ['a request with each operation', { 'web>n1': withEach }, 'reached'],
  ['those and many pings', { 'web>n1': [...withEach, ...every(10)] }, 'reached'],
  ['the misses of a cache', { 'web>n1': withEach.filter((_, at) => at % 3 === 0) }, 'reached'],
  ['requests through a service without a role', { 'web>pool': withEach, 'pool>n1': withEach }, 'reached'],
  ['requests only before its fault', { 'web>n1': withEach.filter((ms) => ms < 4000) }, 'dropped'],
  ['nothing', {}, 'unreached'],
  ['one request at the start', { 'web>n1': withEach.slice(0, 1) }, 'unreached'],
  ['the pings of a pool', { 'web>n1': every(100) }, 'unreached'],
  ['pings that meet half of the operations', { 'web>n1': every(2) }, 'unreached'],
  ['pings that meet all operations', { 'web>n1': every(0.5) }, 'unseen'],
  ['the requests of an exporter', { 'exporter>n1': withEach }, 'unreached'],
])('a database that gets %s', (_, links, reach) => {
  expect(reachOf(links, (second) => (isDown(second) ? null : {}))).toBe(reach);
});

test('a request that only serves to turn the client away is no work', () => {
  expect(reachOf({ 'web>n1': withEach }, () => ({ deniedWith: 401 }))).not.toBe('reached');
});

test.each<[string, (second: number) => boolean, RoleReach['reach']]>([
  ['while the database is down', isDown, 'reached'],
  ['never', () => false, 'unreached'],
  ['once', (second) => second > 5 && second < 5.1, 'unreached'],
  ['from its fault on', (second) => second > 4, 'unseen'],
  ['only for a while after its fault', (second) => second > 6.2 && second < 7, 'unseen'],
  ['already before its fault', (second) => second > 3 && second < 6, 'unseen'],
])('no requests can be seen, and operations fail %s', (_, fails, reach) => {
  expect(reachOf(null, (second) => ({ type: fails(second) ? 'fail' : 'ok' }))).toBe(reach);
});
