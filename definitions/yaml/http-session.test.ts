import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { Completion, NodeAddress } from '#interfaces';
import { equalNodes } from '#nemesis';
import { definedSystem } from '../nodes/defined-system.ts';
import { loadYamlDefinition } from './load-yaml-definition.ts';
import { type Answer, type Asked, storeServer } from './testing/store-server.ts';

type Node = (asked: Asked, data: Map<string, string>) => Answer | null;

const plain = 'register:\n  read: GET /kv/{key}\n  write: PUT /kv/{key} {value}\n';

function store({ method, key, body }: Asked, data: Map<string, string>): Answer {
  if (method !== 'GET') data.set(key, body);
  return data.has(key) ? [200, data.get(key)] : [404, ''];
}

/** Nodes with their own ports, as processes have them. `seen` lists the requests of `perform`, such as `n2 PUT`. */
async function cluster(yaml: string, ...answers: readonly Node[]) {
  const folder = testFolder('ballotproof-http-');
  writeFileSync(join(folder, 'kv.yaml'), `process: run\n${yaml}`);
  const definition = loadYamlDefinition(join(folder, 'kv.yaml'));
  const seen: string[] = [];
  const addresses: NodeAddress[] = [];
  for (const [index, answer] of answers.entries()) {
    const node = `n${index + 1}`;
    const server = await storeServer((asked, data) => {
      seen.push(`${node} ${asked.method}`);
      return answer(asked, data);
    });
    onTestFinished(async () => server[Symbol.asyncDispose]());
    const client = { host: '127.0.0.1', port: server.port };
    addresses.push({ node, client, hasGivenPort: true, adminPort: null, published: { [7001 + index]: server.port } });
  }
  const nodes = addresses.map(({ node }) => node);
  const system = definedSystem({
    name: 'kv',
    definition,
    settings: {},
    ...equalNodes(nodes),
    workload: 'register',
    image: null,
  });
  const last = addresses.at(-1) as NodeAddress;
  for (const address of addresses) await system.isReady(address);
  return {
    seen,
    definition,
    system,
    addresses,
    prepare: async () => system.prepare?.(last),
    /** Uses a new client of the last node, as a run does after an unknown outcome. */
    perform: async (f: string, value: unknown = null, key = 'r0'): Promise<Completion> => {
      seen.length = 0;
      await using client = system.connect(last);
      return await client.attempt(
        { client: 'c', sequence: 1, acknowledged: 1, f, key, value, isReadOnly: f === 'read' },
        5000,
      );
    },
  };
}

const unknown = { kind: 'indefinite', sent: true };
const follower: Node = () => [503, 'not the leader'];

describe('a write that may have had an effect is not sent again', () => {
  test('after "notLeader"; the next operation goes to the next node', async () => {
    const { perform, seen } = await cluster(`notLeader: [503]\n${plain}`, store, follower);
    expect([await perform('write', 1), seen]).toMatchObject([unknown, ['n2 PUT']]);
    expect([await perform('write', 2), seen]).toMatchObject([{ kind: 'ok' }, ['n1 PUT']]);
    expect([await perform('read'), seen]).toMatchObject([{ value: 2, answeredBy: 'n1' }, ['n2 GET', 'n1 GET']]);
  });

  test('unless "fail" lists the status too', async () => {
    const { perform, seen } = await cluster(`notLeader: [503]\nfail: [503]\n${plain}`, store, follower);
    const receipt = { node: 'n2', answers: ['503', '200'] };
    expect([await perform('write', 1), seen]).toMatchObject([{ kind: 'ok', receipt }, ['n2 PUT', 'n1 PUT']]);
  });

  test('after another node has stayed silent; the next operation finds the new leader', async () => {
    const paused: Node = ({ method }) => (method === 'PUT' ? null : [404, '']);
    const { perform, seen } = await cluster(`notLeader: [503]\nfail: [503]\n${plain}`, paused, store, follower);
    const silence = { ...unknown, error: expect.stringContaining('did not answer within') };
    expect([await perform('write', 1), seen]).toMatchObject([silence, ['n3 PUT', 'n1 PUT']]);
    expect([await perform('write', 2), seen]).toMatchObject([{ kind: 'ok', answeredBy: 'n2' }, ['n2 PUT']]);
  });

  test.each([302, 303])('after the redirect %i to the written key', async (status) => {
    const { perform, seen } = await cluster(plain, ({ path }) => [status, '', { location: path }]);
    expect([await perform('write', 1), seen]).toMatchObject([unknown, ['n1 PUT']]);
  });
});

test.each(['localhost:7001', 'n1:7001', '127.0.0.1:7001'])('a redirect finds the leader at %s', async (host) => {
  const { perform, seen } = await cluster(plain, store, ({ path }) => [307, '', { location: `http://${host}${path}` }]);
  expect([await perform('write', 1), seen]).toMatchObject([{ kind: 'ok', answeredBy: 'n1' }, ['n2 PUT', 'n1 PUT']]);
});

test('a read that its own node refuses goes on at the node that took the last write', async () => {
  const { perform, seen } = await cluster(`notLeader: [503]\nfail: [503]\n${plain}`, follower, store, follower);
  await perform('write', 1);
  expect([await perform('read'), seen]).toMatchObject([{ value: 1 }, ['n3 GET', 'n2 GET']]);
});

test('the write of a scene goes to its own node, although another one took the last write', async () => {
  let own = follower;
  const { perform, seen } = await cluster(`notLeader: [503]\nfail: [503]\n${plain}`, store, (...args) => own(...args));
  await perform('write', 1);
  own = store;
  expect([await perform('write', 2), seen]).toMatchObject([{ kind: 'ok' }, ['n1 PUT']]);
  expect([await perform('write', 1, 'r1000000'), seen]).toMatchObject([{ kind: 'ok' }, ['n2 PUT']]);
});

test('a redirect to another port of this machine is not followed', async () => {
  await using stranger = await storeServer(store);
  const { perform } = await cluster(plain, () => [307, '', { location: `http://127.0.0.1:${stranger.port}/` }]);
  expect(await perform('read')).toMatchObject({ error: expect.stringContaining('not a node of the cluster') });
});

test('202 acknowledges nothing', async () => {
  const { perform } = await cluster(plain, () => [202, '5']);
  expect(await perform('write', 1)).toMatchObject(unknown);
  expect(await perform('read')).toMatchObject({ kind: 'rejected' });
});

describe.each([
  ['done', { done: true }, { done: false }],
  ['state == fine', { state: 'fine' }, { state: 'broken' }],
  ['code == 0', { code: 0 }, { reason: 'no quorum' }],
])('with "-> %s" the body says whether a request succeeded', (part, good, bad) => {
  test('and an error is neither a write, a failed cas nor a missing key', async () => {
    let isBroken = false;
    const lines = `read: GET /{key} -> value\n  write: PUT /{key} {value} -> ${part}\n  cas: PUT /{key}?was={from} {to}`;
    const { perform, prepare } = await cluster(`register:\n  ${lines}\n`, ({ method, key, body, query }, data) => {
      if (isBroken) return [200, bad];
      if (query.has('was') && query.get('was') !== data.get(key)) return [409, ''];
      if (method === 'PUT') data.set(key, body);
      return [200, { ...good, value: data.get(key) }];
    });
    await prepare();
    expect(await perform('read')).toMatchObject({ kind: 'ok', value: null });
    expect(await perform('write', 1)).toMatchObject({ kind: 'ok' });
    isBroken = true;
    expect(await perform('write', 2)).toMatchObject(unknown);
    expect(await perform('cas', [1, 3])).toMatchObject(unknown);
    expect(await perform('read')).toMatchObject({ kind: 'rejected' });
  });
});

test('the part of "ready" has to be true', async () => {
  let isUp = false;
  const { system, addresses } = await cluster(`ready: GET /health -> up\n${plain}`, () => [200, { up: isUp }]);
  expect(await Promise.all(addresses.map((at) => system.isReady(at)))).toEqual([false]);
  isUp = true;
  expect(await Promise.all(addresses.map((at) => system.isReady(at)))).toEqual([true]);
});

test('only the node itself says whether it leads', async () => {
  const yaml = `notLeader: [503]\nleader: GET /status -> id == {number}\n${plain}`;
  const { system, addresses } = await cluster(
    yaml,
    () => [200, { id: 1 }],
    follower,
    () => [200, { id: 1 }],
  );
  const reports = await Promise.all(addresses.map((at) => system.status(at, 5000)));
  expect(reports.map((report) => report?.leads)).toEqual([true, false, false]);
});

test('a system that deduplicates gets the id of the operation with every attempt, and has to ask for it', async () => {
  const paths: string[] = [];
  const yaml = `deduplicates: true\n${plain.replace('{key} {value}', '{key|number}?id={requestId} {value}')}`;
  const { perform } = await cluster(yaml, (asked, data) => {
    if (asked.method === 'PUT') paths.push(asked.path);
    return store(asked, data);
  });
  await perform('write', 1);
  await perform('write', 1);
  expect(paths).toEqual([expect.stringMatching(/^\/kv\/0\?id=\d+$/), paths[0]]);
  await expect(cluster(`deduplicates: true\n${plain}`, store)).rejects.toThrow(
    'kv.yaml:2: "deduplicates" needs {requestId}',
  );
});

test('a read that its own node has passed on names the node that did not answer', async () => {
  const paused: Node = ({ key }) => (key === 'r0' ? null : [404, '']);
  const { perform } = await cluster(`notLeader: [503]\n${plain}`, paused, follower);
  expect(await perform('read')).toMatchObject({ kind: 'rejected', answeredBy: 'n1' });
});

test.each([
  ['', ['cas']],
  [' -> 0.Value base64', ['cas']],
  [' -> item.value', ['cas', 'zero']],
])('the workloads of a read with the part "%s" omit %j', async (part, without) => {
  const { definition } = await cluster(plain.replace('{key}\n', `{key}${part}\n`), store);
  expect(definition.without).toEqual(without);
});

test.each([
  ['', 500, 'answer'],
  ['', 421, 'not-leader'],
  ['', 307, 'not-leader'],
  ['', 503, 'answer'],
  ['notLeader: 503', 503, 'not-leader'],
  ['notLeader: { text: moved }', 500, 'not-leader'],
  ['notLeader: { text: standby }', 500, 'answer'],
  ['notLeader: { status: 503, text: moved }', 500, 'answer'],
])('with "%s", the status %i is an error of the kind %s', async (yaml, status, errorKind) => {
  const { perform } = await cluster(`${yaml}\n${plain}`, () => [status, 'moved after a timeout']);
  expect(await perform('read')).toMatchObject({ errorKind });
});

test.each([
  [307, 'http://leader.invalid{path}', 'not-leader'],
  [302, 'http://leader.invalid{path}', 'not-leader'],
  [307, 'http://status.invalid/outage', 'maybe-follower'],
  [302, '/setup', 'maybe-follower'],
  [302, '{path}?error=1', 'maybe-follower'],
  [307, '{path}', 'answer'],
])('a write that is redirected with %i to %s has an error of the kind %s', async (status, location, errorKind) => {
  const { perform } = await cluster(plain, ({ path }) => [status, '', { location: location.replace('{path}', path) }]);
  expect(await perform('write', 1)).toMatchObject({ errorKind });
});

test.each([
  ['', 'not the leader', 'maybe-follower'],
  ['', 'moved to n1', 'maybe-follower'],
  ['', 'the index of n2 was moved', 'answer'],
  ['', 'the backup gave HTTP 421', 'answer'],
  ['notLeader: 503', 'not the leader', 'maybe-follower'],
  ['notLeader: []', 'not the leader', 'answer'],
  ['notLeader: { text: standby }', 'not the leader', 'answer'],
])('with "%s", the error "%s" has the kind %s, and no other node is asked', async (yaml, text, errorKind) => {
  const requests = plain.replace('{key}', '{key}?from=leader');
  const { perform, seen } = await cluster(`${yaml}\n${requests}`, store, () => [500, text]);
  expect(await perform('read')).toMatchObject({ errorKind });
  expect(seen).toEqual(['n2 GET']);
});

test('a node that redirects in a circle is no follower', async () => {
  const { perform } = await cluster(plain, () => [307, '', { location: '/kv/r0' }]);
  expect(await perform('read')).toMatchObject({ errorKind: 'answer' });
});

describe('a write that sends a version', () => {
  const register = (write: string): string =>
    `register:\n  read: GET /kv/{key} -> v\n  write: ${write}\n  version: rev\n`;

  test.each([
    ['PUT /kv/{key}?rev={version} {value}', '/kv/r0 5 ', '/kv/r0?rev=7 5 '],
    ['PUT /kv/{key}?rev={version}&w=2 {value}', '/kv/r0?w=2 5 ', '/kv/r0?rev=7&w=2 5 '],
    ['PUT /kv/{key}?rev={version:0} {value}', '/kv/r0?rev=0 5 ', '/kv/r0?rev=7 5 '],
    ['PUT /kv/{key} v={value}&rev={version:}', '/kv/r0 v=5 ', '/kv/r0 v=5&rev=7 '],
    [`'PUT /kv/{key} {"rev": "{version}", "v": {value}}'`, '/kv/r0 {"v": 5} ', '/kv/r0 {"rev": "7", "v": 5} '],
    [`'PUT /kv/{key} {"v": {value}, "rev": {version}}'`, '/kv/r0 {"v": 5} ', '/kv/r0 {"v": 5, "rev": 7} '],
    ['{ request: "PUT /kv/{key} {value}", headers: { If-Match: "{version}" } }', '/kv/r0 5 ', '/kv/r0 5 7'],
  ])('%s, to a new key and to an old one', async (write, ...expected) => {
    const writes: string[] = [];
    const { perform } = await cluster(register(write), ({ method, path, body, headers }) => {
      if (method === 'GET') return writes.length === 0 ? [404, ''] : [200, { v: 5, rev: 7 }];
      writes.push(`${path} ${body} ${headers['if-match'] ?? ''}`);
      return [200, {}];
    });
    await perform('write', 5);
    await perform('write', 5);
    expect(writes).toEqual(expected);
  });

  const ofWrite = register('PUT /kv/{key}?rev={version:0} {value}');
  type Habits = Readonly<{ refusal?: Answer; isHashed?: boolean; ignores?: string }>;

  /** `ignores`: the method whose version it does not check. `isHashed`: equal values have the same version. */
  function versioned({ refusal = [409, ''], isHashed = false, ignores }: Habits = {}): Node {
    return ({ method, key, query, body }, data) => {
      const [rev = '0', v] = data.get(key)?.split(' ') ?? [];
      if (method === 'GET') return v === undefined ? [404, ''] : [200, { v: Number(v), rev }];
      if (method !== ignores && query.get('rev') !== rev) return refusal;
      data.set(key, `${isHashed ? `h${body}` : Number(rev) + 1} ${body}`);
      return [200, { ok: true }];
    };
  }

  /** The outcomes of these operations of one client, after the trials. A number is a write, and a pair is a cas. */
  async function outcomes(yaml: string, node: Node, values: readonly unknown[]): Promise<string> {
    const { system, addresses, prepare } = await cluster(yaml, node);
    await prepare();
    await using client = system.connect(addresses[0] as NodeAddress);
    const kinds: string[] = [];
    for (const value of values) {
      const f = Array.isArray(value) ? 'cas' : 'write';
      const request = { client: 'c', sequence: 1, acknowledged: 1, f, key: 'r0', value, isReadOnly: false };
      kinds.push((await client.attempt(request, 5000)).kind);
    }
    return kinds.join(' ');
  }

  test.each<[string, Habits, readonly unknown[], string]>([
    ['counts versions', {}, [1, [1, 2], [1, 3], [2, 4]], 'ok ok rejected ok'],
    ['ignores versions', { ignores: 'PUT' }, [1, [1, 2], [1, 3]], 'ok ok ok'],
    ['hashes values', { isHashed: true }, [1, [1, 2], [1, 3], 1, [1, 4]], 'ok ok rejected ok ok'],
    ['may take every first write', { ignores: 'PUT' }, [[null, 1], 2, [null, 3]], 'rejected ok rejected'],
    [
      'creates only missing keys',
      {},
      [
        [null, 1],
        [null, 2],
      ],
      'ok rejected',
    ],
    ['may take a repetition', { ignores: 'PUT' }, [1, 2, [1, 2]], 'ok ok rejected'],
    ['refuses with an unknown status', { refusal: [400, ''] }, [1, [1, 2], [1, 3]], 'ok ok rejected'],
    ['drops such a write in silence', { refusal: [200, { ok: true }] }, [1, [1, 2], [1, 3]], 'ok ok ok'],
  ])('is a compare-and-set, on a server that %s', async (_, habits, values, expected) => {
    expect((await cluster(ofWrite, store)).definition.without).not.toContain('cas');
    expect(await outcomes(ofWrite, versioned(habits), values)).toBe(expected);
  });

  test.each([
    ['POST', 'ok ok ok rejected'],
    ['PUT', 'ok ok rejected ok'],
  ])('takes turns with "cas", on a server that ignores the version of %s', async (ignores, expected) => {
    const yaml = `${ofWrite}  cas: POST /kv/{key}?rev={version} {to}\n`;
    expect(await outcomes(yaml, versioned({ ignores }), [1, 2, [1, 3], [1, 4]])).toBe(expected);
  });

  const withCas = (query: string): string => `${ofWrite}  cas: POST /kv/{key}?${query} {to}\n`;

  test.each([
    ['rev={version:0}', undefined, 'ok rejected'],
    ['rev={version:0}', 'POST', 'ok ok'],
    ['rev=0&from={from}', 'POST', 'ok ok'],
  ])(
    'a cas with %s is sent for a missing key, to a server that ignores the version of %s',
    async (query, ignores, expected) => {
      const node = versioned(ignores === undefined ? {} : { ignores });
      const { perform, seen } = await cluster(withCas(query), node);
      const first = await perform('cas', [null, 1]);
      const second = await perform('cas', [null, 2]);
      expect([`${first.kind} ${second.kind}`, seen.at(-1)]).toEqual([expected, 'n1 POST']);
    },
  );

  test.each<[string, Habits, boolean]>([
    [ofWrite, {}, false],
    [ofWrite, { ignores: 'PUT' }, true],
    [`${ofWrite}fail: [429]\n`, { refusal: [429, ''] }, true],
    [withCas('rev={version}'), { ignores: 'POST' }, true],
    [withCas('rev={version:0}'), { ignores: 'POST' }, false],
  ])('the run learns whether a cas may expect null: %#', async (yaml, habits, lacksCreate) => {
    const { system, prepare } = await cluster(yaml, versioned(habits));
    await prepare();
    expect(system.lacksCreate?.()).toBe(lacksCreate);
  });

  test('a refusal that would count as a success is found before the run', async () => {
    const { prepare } = await cluster(ofWrite, versioned({ refusal: [200, { ok: false }] }));
    await expect(prepare()).rejects.toThrow('its response "{"ok":false}" counts as a success');
  });

  test.each([
    [409, { kind: 'rejected', receipt: { answers: ['409 conflict'] } }],
    [412, { kind: 'rejected' }],
    [404, unknown],
    [500, unknown],
  ])('only a conflict is a definite failure: %i', async (status, expected) => {
    const { perform } = await cluster(register('PUT /kv/{key}?rev={version} {value}'), ({ method }) =>
      method === 'GET' ? [200, { v: 1, rev: 7 }] : [status, {}],
    );
    expect(await perform('write', 5)).toMatchObject(expected);
  });

  test.each([
    [`${register('PUT /{key}?rev={version}')}settings: { version: "1" }`, 'or the setting "version"'],
    [register('PUT /{key}/{version}'), 'as in {version:0}'],
    [plain.replace('{value}', '{version}'), 'add "version" to "register"'],
  ])('an unclear definition is refused', async (yaml, expected) => {
    await expect(cluster(yaml)).rejects.toThrow(expected);
  });
});

test('"-> {key}" reads a field that is named after the key', async () => {
  const byKey: Node = ({ method, key, body }, data) => {
    if (method !== 'GET') data.set(key, body);
    return [200, JSON.stringify({ other: '9', [key]: data.get(key) ?? '' })];
  };
  const { perform } = await cluster(plain.replace('GET /kv/{key}', 'GET /kv/{key} -> {key}'), byKey);
  await perform('write', 5, 'r1');
  expect(await perform('read', null, 'r1')).toMatchObject({ kind: 'ok', value: 5 });
  expect(await perform('read', null, 'r2')).toMatchObject({ kind: 'ok', value: null });
});
