import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { prepareRun } from '#harness/plan';
import type { ProcessStart } from '#interfaces';
import { majorityOf } from '#quorums';
import { loadDefinition } from '../../systems/load-definition.ts';
import { capabilitiesOf } from '../capabilities-of.ts';
import { testedDefinition } from '../tested-definition.ts';
import { declaredQuorums, quorumsArgument, quorumsOfRun } from './declared-quorums.ts';
import { unpassable } from './plan-declared-quorums.ts';

const folder = suiteFolder('ballotproof-declared-quorums-');

const grid = '{"system":"grid","rows":2,"columns":3,"fastColumns":null}';
writeFileSync(join(folder, 'grid.json'), grid);
const clients = 'leader: GET /leader\nregister:\n  read: GET /{key}\n  write: PUT /{key} {value}\n';
const sized = 'process: store {phase1} {classic}\nquorums: 5/3/3';
const rolling = 'process: store {phase1} {classic} {data}\nquorums: 5/3/3\nchangeQuorums: rolling-restart';

async function load(yaml: string) {
  writeFileSync(join(folder, 'store.yaml'), `${yaml}\n${clients}`);
  return loadDefinition(join(folder, 'store.yaml'));
}

async function open(yaml: string, asked: object = {}, nodes: readonly string[] | null = null) {
  const tested = testedDefinition({ ...(await load(yaml)), nodes });
  const plan = prepareRun(undefined, { seed: '1', ...asked }, tested);
  const { system, profile } = tested.open(plan);
  const start = { node: 'n1', listen: { host: 'h', port: 1 }, peers: {}, dataDirectory: '/d' } as ProcessStart;
  return { plan, system, profile, command: () => system.process?.command(start).args[1] };
}

test('the nodes, the plan, the title and the line that repeats a run have the quorums of --quorums', async () => {
  const { plan, profile, command } = await open(sized, { quorums: '4/3/2' });
  expect(command()).toMatch(/store 3 2$/);
  expect(plan.nodes).toEqual(['n1', 'n2', 'n3', 'n4']);
  expect(declaredQuorums(plan.system)).toEqual({ kind: 'cardinality', nodes: 4, phase1: 3, classic: 2, fast: null });
  expect(profile.title).toBe('store, N=4 L=3 R=2');
  expect(profile.options).toContainEqual(['quorums', '4/3/2']);
});

test('a quorum file is found beside the definition, and reaches the program as one word', async () => {
  const { plan, command } = await open('process: store {quorums}\nquorums: grid.json');
  expect([plan.nodes.length, command()]).toEqual([6, expect.stringContaining(`store '${grid}'`)]);
});

test('a module whose quorums are sizes also takes weights', async () => {
  const { usedQuorumPlaceholders: _, ...module } = (await load(sized)).definition;
  expect(unpassable(majorityOf(['n1', 'n2', 'n3'], [2, 1, 1]), 'store', module)).toBeNull();
});

test('unsafe quorums run with --unsafe-quorums', async () => {
  const { profile, command } = await open(sized, { quorums: '5/2/2', unsafeQuorums: true });
  expect(command()).toMatch(/store 2 2$/);
  expect(profile.options).toContainEqual(['unsafe-quorums', true]);
});

test('nodes that ignore the quorums run, so that a test can find that out', async () => {
  const { command } = await open('process: store 3 3\nquorums: 5/3/3', { quorums: '5/4/2' });
  expect(command()).toMatch(/store 3 3$/);
});

test('without "quorums", a setting may have the name of a placeholder', async () => {
  const { plan, command } = await open('process: store {fast}\nsettings: { fast: "yes" }');
  expect([declaredQuorums(plan.system), command()]).toEqual([null, expect.stringMatching(/store yes$/)]);
});

test('a rolling change gives a node the quorums of --change-to, and the plan records both', async () => {
  const { plan, system, profile, command } = await open(rolling, { changeTo: '5/4/3' });
  const [, next] = quorumsOfRun(plan.system);
  expect(profile.title).toBe('store, N=5 L=3 R=3 changing to N=5 L=4 R=3');
  expect(plan.schedule.steps[0]?.plan).toMatchObject({ fault: { kind: 'quorums', to: next, isRolling: true } });
  if (next !== undefined) system.assignQuorums?.('n2', next);
  expect(command()).toMatch(/store 3 3 \/d$/);
  if (next !== undefined) system.assignQuorums?.('n1', next);
  expect(command()).toMatch(/store 4 3 \/d$/);
});

test('without --change-to, the seed chooses sizes that can run beside the first ones', async () => {
  const chosen = new Set<string>();
  for (let seed = 1; seed <= 20; seed += 1) {
    const { plan } = await open(rolling, { nemesis: 'quorum-change', seed: String(seed) });
    chosen.add(quorumsOfRun(plan.system).map(quorumsArgument).join(' '));
  }
  expect([...chosen].toSorted()).toEqual(['5/3/3 5/3/4', '5/3/3 5/4/3', '5/3/3 5/4/4']);
});

test('a change that depends on how leaders pick has to be asked for, and a stated threshold refuses it', async () => {
  const fast = 'process: store {quorums} {data}\nquorums: 4/3/2/4\nchangeQuorums: rolling-restart';
  const fastAfter = async (yaml: string, asked: object): Promise<string | undefined> =>
    quorumsOfRun((await open(yaml, asked)).plan.system)
      .map(quorumsArgument)[1]
      ?.at(-1);
  expect(await fastAfter(fast, { changeTo: '4/3/2/3' })).toBe('3');
  expect(await fastAfter(fast, { nemesis: 'quorum-change' })).toBe('4');
  expect(await fastAfter(`${fast}\nquorumModel: { picks: most-votes }`, { nemesis: 'quorum-change' })).toBe('3');
  await expect(fastAfter(`${fast}\nquorumModel: { picks: threshold }`, { changeTo: '4/3/2/3' })).rejects.toThrow(
    'a leader can miss a value that a fast round has chosen',
  );
});

test.each([
  [{ changeTo: '5/4/2' }, '5/3/3 5/4/3 5/4/2'],
  [{ quorums: '5/4/2', changeTo: '5/3/3' }, '5/4/2 5/4/3 5/3/3'],
  [{ changeTo: '3/2/2' }, '5/3/3 4/3/3 3/2/2'],
  [{ changeTo: '5/4/2', unsafeQuorums: true }, '5/3/3 5/4/2'],
])('a run with %j has the settings %s in turn', async (asked, settings) => {
  const { plan } = await open(rolling, asked);
  expect(quorumsOfRun(plan.system).map(quorumsArgument).join(' ')).toBe(settings);
});

test('quorum faults are planned for declared quorums and for majorities, without kills if the nodes keep no data', async () => {
  const planOf = async (yaml: string) => (await open(yaml, { nemesis: 'quorum' })).plan.schedule.steps[0]?.plan;
  expect(await planOf(sized)).toMatchObject({ on: 'quorums', hidesRounds: true, losesData: true });
  expect(await planOf('process: store {data}\nneeds: majority')).not.toHaveProperty('losesData');
});

test.each([
  [
    rolling,
    { changeTo: '5/4/2', nemesis: 'quorum:scenes' },
    'a rolling restart can lose writes. Change to 5/4/3 first',
  ],
  [rolling, { changeTo: '5/3/3', nemesis: 'quorum:scenes' }, 'the nodes already start with'],
  [rolling, { changeTo: '5/2/2' }, 'are unsafe'],
  [rolling, { changeTo: '5/4/3', nemesis: 'kill' }, 'add quorum-change or quorum:scenes to --nemesis'],
  [rolling.replace('{data}', ''), { changeTo: '5/4/3' }, 'store keeps nothing on disk'],
  [sized, { nemesis: 'quorum-change' }, 'Add "quorums" and "changeQuorums: rolling-restart"'],
  ['process: store\nchangeQuorums: rolling-restart', {}, 'store.yaml:2: "changeQuorums" needs "quorums"'],
  [sized, { nemesis: 'quorum:tight-fast' }, 'needs a fast quorum'],
  ['process: store', { nemesis: 'quorum' }, 'Add "quorums" or "needs: majority"'],
  [sized, { quorums: '5/2/2' }, /are unsafe: .* For a negative control, add --unsafe-quorums\.$/],
  [`${sized}\nquorumModel: { rounds: elected }`, { quorums: '5/2/4' }, /2L > N: .* Nearest safe: N=5 L=3 R=4/],
  [`${sized}\nquorumModel: { settable: weights }`, { quorums: '5/4/2', unsafeQuorums: true }, 'cannot be set in store'],
  [sized, { nodes: '3' }, '--nodes 3: the quorums N=5 L=3 R=3 have 5 nodes'],
  [sized, { quorums: '5/3/3/4' }, 'have a fast quorum, but store declares none'],
  [sized, { quorums: grid }, 'are not sizes, but store needs one for {phase1}'],
  ['process: store {fast}\nquorums: 5/3/3/4', { quorums: '5/3/3' }, 'have no fast quorum, but store needs one'],
  [`${sized}\nnodes: 3`, {}, 'store.yaml:2: "quorums" has 5 nodes, but "nodes" is 3'],
  [`${sized}\nneeds: majority`, {}, 'remove "needs"'],
  [`${sized}\nsettings: { fast: 4 }`, {}, 'remove or rename "fast"'],
  ['process: store\nquorums: 5/6/2', {}, 'store.yaml:2: quorums: '],
  ['process: store\nquorums: absent.json', {}, 'there is no such file'],
  ['process: store {phase1}', {}, 'store.yaml:1: the placeholder {phase1} needs the key "quorums"'],
  ['process: store', { quorums: '5/3/3' }, '--quorums: store declares no quorums. Add "quorums"'],
])('%j with %j is refused', async (yaml, asked, message) => {
  await expect(open(yaml, asked)).rejects.toThrow(message);
});

test('the nodes of a Compose file have to be as many as those of the quorums', async () => {
  const compose = 'compose: compose.yaml\nquorums: 3/2/2';
  expect((await open(compose, {}, ['a', 'b', 'c'])).plan.nodes).toEqual(['a', 'b', 'c']);
  await expect(open(compose, {}, ['a', 'b'])).rejects.toThrow('have 3 nodes, but the 2 nodes are a, b');
});

test.each([
  ['process: store {data}', 'process', true],
  ['process: store', 'process', false],
  ['image: store\nport: 80\ndata: [/data]\nprocess: store', 'docker', true],
  ['image: store\nport: 80\nprocess: store {data}', 'docker', false],
])('whether %j keeps data in the environment %s: %s', async (yaml, environment, keeps) => {
  expect(capabilitiesOf((await load(yaml)).definition, environment).has('persistence')).toBe(keeps);
});
