import { expect, test } from 'vitest';
import {
  examineQuorums,
  majorityOf,
  parseQuorumSystem,
  parseZooCfg,
  passThrough,
  type QuorumSystem,
  safeSettings,
  safetySideBySide,
  type ZooCfg,
} from '#quorums';
import { type Change, changeFiles, changeObjection, changeOf, stepLines } from './change-over.ts';
import { sizes } from './testing/sizes.ts';

const rolling = { method: 'rolling-restart', isTodayAssumed: false } as const;

test.each([
  ['5/3/3', '5/4/2', '5/4/3'],
  ['5/4/2', '5/3/3', '5/4/3'],
  ['5/3/3/4', '5/5/1/3', '5/5/3/4'],
])('a rolling restart from %s to %s is ruled out, and has to pass through %s', (today, candidate, between) => {
  expect(changeObjection(changeOf(sizes(today), sizes(candidate), rolling))).toEqual({
    verdict: 'invalid',
    reason: expect.stringContaining(`pass through ${between} `),
  });
});

test.each<[string, Pick<Change, 'method' | 'isTodayAssumed'>, string | undefined]>([
  ['5/4/3', rolling, undefined],
  ['5/3/3', { ...rolling, method: 'unknown' }, 'invalid'],
  ['5/3/3', { ...rolling, method: 'members' }, 'invalid'],
  ['5/3/3', { ...rolling, method: 'log' }, undefined],
  ['5/3/3', { ...rolling, isTodayAssumed: true }, undefined],
])('the change from %s to 5/4/2 with %o has the objection %s', (today, how, verdict) => {
  expect(changeObjection(changeOf(sizes(today), sizes('5/4/2'), how))?.verdict).toBe(verdict);
});

test('any two safe settings of six nodes have sizes between them', () => {
  const settings = safeSettings(6).map((setting): QuorumSystem => ({ kind: 'cardinality', ...setting }));
  const few = settings.filter((_, place) => place % 3 === 0);
  expect(new Set(few.flatMap((today) => few.map((next) => passThrough(today, next)?.kind)))).toEqual(
    new Set(['cardinality']),
  );
});

const weighted = (phase1: number, classic: number): QuorumSystem =>
  parseQuorumSystem({ system: 'weighted', weights: { n1: 2, n2: 1, n3: 1, n4: 1 }, phase1, classic });

test.each<[QuorumSystem, QuorumSystem, string]>([
  [weighted(3, 3), weighted(4, 2), 'weighted'],
  [sizes('6/4/4'), { kind: 'grid', rows: 2, columns: 3, fastColumns: null }, 'explicit'],
])('quorum files get a file to pass through, %#', (today, candidate, kind) => {
  const { sideBySide, passThrough: found } = changeOf(today, candidate, rolling);
  const between = parseQuorumSystem(found?.system);
  expect([sideBySide, found?.name, between.kind]).toEqual(['unsafe', 'pass-through.json', kind]);
  expect([
    examineQuorums(between).safety,
    safetySideBySide(today, between),
    safetySideBySide(between, candidate),
  ]).toEqual(['safe', 'safe', 'safe']);
});

const servers = (...ids: readonly number[]): string =>
  ids.map((id) => `server.${id}=zk${id}:2888:3888;2181\n`).join('');
const read = (text: string): ZooCfg => parseZooCfg(text, () => '');

function zooKeeperChange(texts: readonly [today: string, candidate: string]): Change {
  const today = read(texts[0]);
  const candidate = read(texts[1]);
  const words = { kind: 'zoo.cfg', today: today.entries, candidate: candidate.entries } as const;
  return changeOf(today.system, candidate.system, {
    ...rolling,
    model: { rounds: 'elected', settable: 'weights' },
    words,
  });
}

test('the reason names the nodes, and the steps are lines of a zoo.cfg', () => {
  const five = servers(1, 2, 3, 4, 5);
  const change = zooKeeperChange([five, `${five}group.1=1:2:3:4:5\nweight.1=2\nweight.5=0`]);
  expect([changeObjection(change)?.reason, ...stepLines(change)]).toMatchInlineSnapshot(`
    [
      "a rolling restart can lose writes, because n1 and n2 (new) share no node with n3, n4 and n5 (today). To be safe, pass through weights 1,1,1,1,0 L=3 R=3 first",
      "Go in 2 steps. Certify each, and let all nodes catch up after it. Their files are beside the page:",
      "1. set group.1=1:2:3:4:5 and weight.5=0 on all servers (step-1.cfg)",
      "2. set weight.1=2 on all servers (step-2.cfg)",
    ]
  `);
  const files = changeFiles(change);
  expect(files.map(({ name }) => name)).toEqual(['pass-through.json', 'step-1.cfg', 'step-2.cfg']);
  expect(read(files[1]?.content ?? '').system).toEqual(parseQuorumSystem(JSON.parse(files[0]?.content ?? '')));
});

test('a step starts from the lines that the file really has, and keeps its addresses', () => {
  const today = `${servers(1, 2, 3)}server.7=zk7:2888:3888:observer;2181\ngroup.4=1:2:3\nweight.2=1`;
  expect(stepLines(zooKeeperChange([today, servers(1, 2, 3, 7, 8)])).slice(1)).toMatchInlineSnapshot(`
    [
      "1. set server.7=zk7:2888:3888;2181, and remove group.4 and weight.2 on all servers (step-1.cfg)",
      "2. start n8 with the new lines, and then set server.8=zk8:2888:3888;2181 on all servers (step-2.cfg)",
    ]
  `);
});

test('etcd replaces a member in two commands', () => {
  const how = { method: 'members', isTodayAssumed: false, words: { kind: 'etcdctl' } } as const;
  expect(stepLines(changeOf(sizes('3/2/2'), majorityOf(['n1', 'n2', 'n4']), how)).slice(1)).toMatchInlineSnapshot(`
    [
      "1. etcdctl member add n4 --peer-urls=URL, then start n4 with --initial-cluster-state=existing",
      "2. etcdctl member remove ID, with the ID of n3 from "etcdctl member list" (step-2.json)",
    ]
  `);
});

test('a change that only elections make unsafe is marked, unless the model decides it', () => {
  const answers = ([{}, { rounds: 'owned' }, { rounds: 'elected' }] as const)
    .map((model) => changeOf(sizes('3/2/3'), sizes('5/3/4'), { ...rolling, model }))
    .map((change) => [change.isNotForRaft, changeObjection(change)?.verdict]);
  expect(answers).toEqual([
    [true, undefined],
    [false, undefined],
    [false, 'invalid'],
  ]);
});
