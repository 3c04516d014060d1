import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { knownSystems } from '../../systems/known-systems.ts';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import type { Ended } from '../testing/start-ballotproof.ts';

const folder = suiteFolder('stated-quorums-');
let count = 0;

function definition(keys: string, process = 'store'): string {
  const path = join(folder, `store-${count++}.yaml`);
  writeFileSync(path, `process: ${process}\n${keys}\nregister: { read: 'GET /{key}', write: 'PUT /{key} {value}' }`);
  return path;
}

const quorum = (line: string, system: string): Promise<Ended> =>
  callBallotproof('quorum', ...line.split(' '), '--system', system);
const refusal = (words: RegExp): Ended => ({ status: 254, stdout: '', stderr: expect.stringMatching(words) as string });
const withSizes = (keys = ''): string => definition(`quorums: 3/2/2\n${keys}`, 'store {phase1} {classic}');

test('of the bundled systems, only etcd and ZooKeeper get steps, and none that rewrite keys', async () => {
  const judged: string[] = [];
  for (const name of Object.keys(knownSystems)) {
    const ended = await quorum('check 4 --today 3', name);
    if (ended.status === 254) expect(ended).toEqual(refusal(/^.*states no quorums.*leave out --system\.\n$/));
    else judged.push(name);
    expect(ended.stdout).not.toContain('every key');
  }
  expect(judged).toEqual(['etcd', 'zookeeper']);
});

test.each([
  'check 4',
  'check 4 --today none',
  'check 4 --today 3 --json',
  'check 4 --today 3 --rounds elected',
  'list 4',
  'compare 3 4',
  `certify 4/2/2 --store ${folder}`,
])('"quorum %s" refuses a system that only needs a majority', async (line) => {
  expect(await quorum(line, definition('needs: majority'))).toEqual(refusal(/^.*state them with "quorums".*\n$/));
});

test.each([
  ['check 3/2/2/3 --today 3', withSizes(), /declares none/],
  ['check {"system":"weighted","weights":[2,1,1],"phase1":3,"classic":3} --today 3', withSizes(), /are not sizes/],
  ['check 5 --today 5/4/2', 'etcd', /--today N=5 L=4 R=2: this system cannot have these quorums/],
  [`certify 5 --today 5/4/2 --store ${folder}`, 'etcd', /cannot have these quorums/],
  ['check 5 --today 3', 'paxos', /the built-in node cannot change/],
])('"quorum %s" is refused for quorums that the system cannot have', async (line, system, words) => {
  expect(await quorum(line, system)).toEqual(refusal(words));
});

test('a zoo.cfg gets no steps to sizes', async () => {
  const today = join(import.meta.dirname, '../../examples/zookeeper/five.cfg');
  expect(await callBallotproof('quorum', 'check', '5/4/3', '--today', today)).toEqual(refusal(/cannot be set in/));
});

test('a system without fast rounds is advised none', async () => {
  const [without, withFast] = [withSizes(), definition('quorums: 3/2/2', 'store {quorums}')];
  expect((await quorum('list 5', without)).stdout).toMatch(/^Recommended: N=5 L=3 R=3:/m);
  expect((await quorum('list 5', withFast)).stdout).toMatch(/^Recommended: N=5 L=\d R=\d F=\d/m);
});

test.each([
  ['settable: members }', '"$ADD" n4 &&'],
  ['settable: members }\nchangeQuorums: rolling-restart', '"$RESTART" "$node" n1,n2,n3,n4 '],
  ['settable: weights }', 'set equal weights for n1, n2, n3 and n4'],
])('the steps for "%s" set no sizes', async (keys, words) => {
  const { stdout } = await quorum('check 4 --today 3 --details', definition(`needs: majority\nquorumModel: { ${keys}`));
  expect([stdout.includes(words), /(?:set|out) \d\/\d/.test(stdout)], stdout).toEqual([true, false]);
});

test.each([
  ['', 'SAFE: the change keeps all writes only if every key is read or written again.'],
  ['quorumModel: { rounds: elected }', 'SAFE: the change keeps all writes only if every key is read or written again.'],
  ['quorumModel: { catchesUp: true }', 'SAFE: the change keeps all writes.'],
])('a safe change with "%s" begins with "%s"', async (keys, first) => {
  const { stdout } = await quorum('check 4 --today 3 --details', withSizes(keys));
  expect([stdout.split('\n')[0], stdout.includes('"$REWRITE"')]).toEqual([first, first.includes('every key')]);
});

test('after the check of a change, the next command certifies that change', async () => {
  const { stdout } = await quorum('check 5 --today 3', 'etcd');
  expect(stdout).toContain('Test it: npx ballotproof quorum certify 5 --today 3 --system etcd\n');
});

test('a system that adds one member at a time may grow by two, in steps', async () => {
  const members = "members: { add: 'POST /{other}', remove: 'DELETE /{other}' }";
  const system = definition(
    `needs: majority\nquorumModel: { settable: members, catchesUp: true }\n${members}`,
    'store {data}',
  );
  const { status, stdout } = await quorum('check 5 --today 3', system);
  expect([status, stdout]).toEqual([
    0,
    expect.stringMatching(/^SAFE: the change keeps all writes, in these steps\.\nGo in 2 steps/),
  ]);
});

test("the quorums of a definition are today's, unless the cluster is new", async () => {
  const system = definition('quorums: 5/3/3', 'store {phase1} {classic}');
  const { stdout } = await quorum('check 5/4/2 --today 5/3/3', system);
  expect(await quorum('check 5/4/2', system)).toEqual({
    status: 1,
    stdout,
    stderr: expect.stringContaining('--today none'),
  });
  expect(await quorum('check 5/3/3', system)).toMatchObject({ status: 0 });
  expect(await quorum('check 5/4/2 --today 5/4/3', system)).toMatchObject({ status: 0, stderr: '' });
  expect(await quorum('check 5/4/2 --today none', system)).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^SAFE: N=5 L=4 R=2\n.*certify 5\/4\/2 --today none /s),
  });
});

test("a certificate begins with the quorums of the definition, and is refused if nobody names today's", async () => {
  const system = definition('quorums: 5/3/3', 'store {phase1} {classic}');
  // These nodes log no votes, so with this option none of them runs.
  const options = `--require-contested-pick --store ${folder}`;
  const change = await quorum(`certify 5/4/2 ${options}`, system);
  expect([change.status, change.stdout]).toEqual([1, expect.stringMatching(/^DO NOT: a rolling restart can lose/)]);
  expect(await quorum(`certify 5/4/2 --today none ${options}`, system)).toMatchObject({ status: 2 });
  expect(await quorum(`certify 5 ${options}`, 'etcd')).toEqual(refusal(/^.*--today is missing.*--today none.*\n$/));
});
