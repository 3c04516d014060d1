import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { UsageError } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import type { SystemDefinition } from '../definition.ts';
import { inContainer } from '../nodes/named-ports.ts';
import { loadYamlDefinition } from './load-yaml-definition.ts';
import { type Answer, type Asked, storeServer } from './testing/store-server.ts';

const folder = suiteFolder('ballotproof-yaml-');

function load(text: string): SystemDefinition {
  const path = join(folder, 'my-kv.yaml');
  writeFileSync(path, text);
  return loadYamlDefinition(path);
}

const nodes = `image: my-kv
command: my-kv --name {node} --port {port} --peers {peers}
`;
const register = `register:
  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
`;

describe('the nodes of a definition', () => {
  const at = { name: 'n2', index: 1, address: '198.18.0.11', all: ['n1', 'n2', 'n3'] };

  test('get their command, with the settings of the run', () => {
    const definition = load(
      `${nodes}port: 80\nsettings: { sync: off }\nenvironment: { ID: "{number} {sync}" }\n${register}`,
    );
    expect(definition).toMatchObject({ image: 'my-kv', nodes: 3, settings: { sync: 'off' } });
    expect(definition.command?.(at, {}, 'first')).toBe('my-kv --name n2 --port 80 --peers n1:80,n3:80');
    expect(definition.environment?.({ sync: 'on' }, at)).toEqual({ ID: '2 on' });
  });

  test('may have a list as their command, and a data directory with any name', () => {
    expect(load(`image: x\nport: 80\ncommand: [run, "{node}"]\n${register}`).command?.(at, {}, 'first')).toEqual([
      'run',
      'n2',
    ]);
    const local = { ...at, port: 1, peers: {}, data: '/my $dir' };
    expect(load(`process: run {data}/a "{data}"\n${register}`).process?.(local, {}, 'first')).toContain(
      String.raw`run '/my $dir'/a "/my \$dir"`,
    );
  });

  test('may have named ports', () => {
    const yaml = (command: string, ports = '{ raft: 2380 }'): string =>
      `image: x\nport: 80\nports: ${ports}\ncommand: run ${command}\n${register}`;
    const { command, ports } = load(yaml('{port:raft} {address:raft} {peers:raft} {nodes:raft:#=http://@} {peers:@}'));
    expect(command?.(inContainer(at, ports), {}, 'first')).toBe(
      'run 2380 n2:2380 n1:2380,n3:2380 n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 n1,n3',
    );
    for (const typo of ['{port:rafft}', '{peers:rafft}'])
      expect(() => load(yaml(typo))).toThrow('"ports" has no port "rafft"; did you mean "raft"?');
    expect(() => load(yaml('it', '[2380]'))).toThrow('such as "ports: { raft: 2380 }"');
  });

  test('may have a Dockerfile next to the definition', () => {
    mkdirSync(join(folder, 'built'));
    writeFileSync(join(folder, 'built/Dockerfile'), 'FROM scratch\n');
    for (const name of ['built', './built/Dockerfile']) {
      expect(load(`dockerfile: ${name}\nport: 80\n${register}`).dockerfile).toBe(join(folder, 'built'));
    }
    expect(() => load(`port: 80\ndockerfile: bilt\n${register}`)).toThrow(
      /my-kv\.yaml:2: there is no Dockerfile in .*bilt/,
    );
  });
});

test('externally defined nodes need no port or node count', () => {
  const definition = load(`compose: c.yml\nservices: [a, b]\nneeds: 2\n${register}`);
  expect(definition).toMatchObject({ compose: join(folder, 'c.yml'), services: ['a', 'b'], needs: 2 });
  expect(definition).not.toHaveProperty('nodes');
  expect(load(`containers: app=store\n${register}`)).toMatchObject({ containers: 'app=store' });
});

test('without a port, clients use the one that the container publishes', async () => {
  await using server = await storeServer(json);
  const { workloads } = load(`compose: c.yml\nregister:\n  read: GET /{key} -> item.value\n  write: PUT /{key}\n`);
  const at = { name: 'a', index: 0, address: '127.0.0.1', all: ['a'] };
  const session = await workloads['register']?.({ ...at, ports: [server.port] }, {});
  expect(await session?.perform('read', null, 'k')).toBeNull();
  const without = await workloads['register']?.(at, {});
  await expect(without?.perform('read', null, 'k')).rejects.toThrow('the container of a publishes no port');
});

test.each([
  [`process: run\nport: 80\n${register}`, 'my-kv.yaml:2: "port" has no effect without an image'],
  [`${nodes}port: 80\n${register}  version: header ETag`, 'my-kv.yaml:7: "version" has no effect'],
])('a harmless key without an effect is reported, and the definition still loads', (text, expected) => {
  using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  load(text);
  expect(write).toHaveBeenCalledWith(expect.stringContaining(expected));
});

describe('an error is reported with its line number and a suggested fix', () => {
  test.each([
    ['an unknown key', `${nodes}prot: 80\n${register}`, 'my-kv.yaml:3: unknown key "prot"; did you mean "port"?'],
    ['an unknown operation', `${nodes}port: 80\n${register}  delete: DELETE /\n`, 'my-kv.yaml:7: unknown key "delete"'],
    [
      'an unknown placeholder',
      `${nodes}port: 80\nregister:\n  read: GET /{kye}\n  write: PUT /`,
      'my-kv.yaml:5: unknown placeholder {kye}; did you mean "key"?',
    ],
    [
      'a request without a method',
      `${nodes}port: 80\nregister:\n  read: /{key}\n  write: PUT /`,
      'my-kv.yaml:5: "/{key}" has to begin with a method and a path',
    ],
    [
      'a port that is none',
      `${nodes}port: http\n${register}`,
      'my-kv.yaml:3: port has to be a whole number from 1 to 65535, not "http".',
    ],
    ['no port', `${nodes}${register}`, '"port" is missing'],
    ['no image', `port: 80\n${register}`, 'my-kv.yaml:1: the image is missing'],
    ['two origins', `image: a\ncompose: b\n${register}`, 'image and compose cannot be combined'],
    [
      'a command for nodes that somebody else starts',
      `compose: c.yml\ncommand: run\n${register}`,
      'my-kv.yaml:2: "command" has no effect on nodes that are defined elsewhere',
    ],
    [
      'services of nothing',
      `${nodes}services: [a]\nport: 80\n${register}`,
      'my-kv.yaml:3: "services" selects nodes of "compose"',
    ],
    [
      'files for processes',
      `process: run\nfiles: { /a: b }\n${register}`,
      'my-kv.yaml:2: "files" has no effect without an image',
    ],
    ['a format for a text', `process: run {node:x}\n${register}`, 'only {nodes} and {peers} take a format'],
    [
      'an occasion that never changes',
      `process: run\nenvironment: { A: "{occasion}" }\n${register}`,
      'the same for every start',
    ],
    ['a hidden setting', `process: run\nsettings: { port: 1 }\n${register}`, 'this setting has no effect'],
    [
      'a comparison in a read',
      'process: run\nregister:\n  read: GET / -> a == b\n  write: PUT /',
      '"==" has no effect',
    ],
    ['no operations', `${nodes}port: 80\n`, '"register" is missing'],
    [
      'a colon that ends the text',
      `${nodes}port: 80\nregister:\n  write: PUT / {"value": {value}}`,
      'my-kv.yaml:5: Nested mappings',
    ],
    ['text that is no object', 'hello', 'my-kv.yaml:1: the file has to be lines of the form "key: value".'],
  ])('%s', (_what, text, expected) => {
    expect(() => load(text)).toThrow(UsageError);
    expect(() => load(text)).toThrow(expected);
    expect(() => load(text)).toThrow(/^[^\n]*$/);
  });
});

/** Like etcd's API v2. */
function etcd({ method, key, query, body }: Asked, data: Map<string, string>): Answer {
  const value = data.get(key);
  if (method === 'GET') return value === undefined ? [404, { errorCode: 100 }] : [200, { node: { key, value } }];
  const expected = query.get('prevValue');
  if (expected !== null && expected !== value) return [412, { errorCode: 101 }];
  data.set(key, new URLSearchParams(body).get('value') ?? '');
  return [201, { action: 'set' }];
}

/** Like Consul: a value has a version, and `cas` names the version. */
function consul({ method, key, query, body }: Asked, data: Map<string, string>): Answer {
  const [version = '0', value = ''] = data.get(key)?.split(' ') ?? [];
  if (method === 'GET') return value === '' ? [404, ''] : [200, [{ Value: btoa(value), ModifyIndex: Number(version) }]];
  const expected = query.get('cas');
  if (expected !== null && expected !== version) return [200, false];
  data.set(key, `${Number(version) + 1} ${body}`);
  return [200, true];
}

/** Returns the version of a value in a header. */
function etag({ method, key, headers, body }: Asked, data: Map<string, string>): Answer {
  const [version = '0', value = ''] = data.get(key)?.split(' ') ?? [];
  if (method === 'GET') return value === '' ? [404, ''] : [200, value, { ETag: `"${version}"` }];
  const expected = headers['if-match'];
  if (expected !== undefined && expected !== `"${version}"`) return [412, ''];
  data.set(key, `${Number(version) + 1} ${body}`);
  return [204, ''];
}

/** Accepts and returns JSON, and has no compare-and-set. A missing key is null. */
function json({ method, key, body }: Asked, data: Map<string, string>): Answer {
  if (method === 'POST') data.set(key, JSON.stringify((JSON.parse(body) as { value: unknown }).value));
  return [200, { item: { value: JSON.parse(data.get(key) ?? 'null') as unknown } }];
}

const shapes = {
  etcd: [
    etcd,
    `  read: GET /v2/keys/{key}?quorum=true -> node.value
  write: PUT /v2/keys/{key} value={value}
  cas: PUT /v2/keys/{key}?prevValue={from} value={to}`,
  ],
  consul: [
    consul,
    `  read: GET /v1/kv/{key}?consistent -> 0.Value base64
  write: PUT /v1/kv/{key} {value}
  cas: PUT /v1/kv/{key}?cas={version} {to}
  version: 0.ModifyIndex`,
  ],
  etag: [
    etag,
    `  read: GET /kv/{key}
  write: PUT /kv/{key} {value}
  cas: { request: "PUT /kv/{key} {to}", headers: { If-Match: "{version}" } }
  version: header ETag`,
  ],
  json: [
    json,
    `  read: GET /items/{key} -> item.value
  write: 'POST /items/{key} {"value": {value}}'`,
  ],
} as const;

describe('a client of a store', () => {
  test.each(Object.entries(shapes))(
    'that responds like %s supports read, write and, if available, cas',
    async (name, [answer, lines]) => {
      await using server = await storeServer(answer);
      const definition = load(`image: x\nport: ${server.port}\nregister:\n${lines}\n`);
      const at = { name: 'n1', index: 0, address: '127.0.0.1', all: ['n1'] };
      expect(await definition.ready(at, {})).toBe(true);
      await definition.prepare?.(at, {});
      const session = await definition.workloads['register']?.(at, {});
      expect(await session?.perform('read', null, 'r0')).toBeNull();
      await session?.perform('write', 5, 'r0');
      expect(await session?.perform('read', null, 'r0')).toBe(5);
      if (name === 'json') {
        expect(definition.without).toEqual(['cas', 'zero']);
      } else {
        await expect(session?.perform('cas', [4, 6], 'r0')).rejects.toMatchObject({ name: 'DefiniteFailure' });
        await session?.perform('cas', [5, 6], 'r0');
        expect(await session?.perform('read', null, 'r0')).toBe(6);
      }
      await session?.close?.();
    },
  );

  test('distinguishes an unknown outcome from a definite failure', async () => {
    let status = 500;
    await using server = await storeServer(() => [status, 'no leader']);
    const definition = load(`image: x\nport: ${server.port}\nfail: [503]\n${register}`);
    const open = async () =>
      definition.workloads['register']?.({ name: 'n1', index: 0, address: '127.0.0.1', all: [] }, {});
    let session = await open();
    const write = async (): Promise<unknown> => session?.perform('write', 1, 'r0');
    await expect(write()).rejects.toThrow('PUT /kv/{key} was answered with 500: no leader');
    await expect(write()).rejects.not.toMatchObject({ name: 'DefiniteFailure' });
    status = 503;
    await expect(write()).rejects.toMatchObject({ name: 'DefiniteFailure' });
    await session?.close?.();
    await server[Symbol.asyncDispose]();
    session = await open();
    await expect(write()).rejects.toMatchObject({
      name: 'DefiniteFailure',
      message: expect.stringContaining('ECONNREFUSED'),
    });
  });

  test('follows redirects only to nodes of the cluster', async () => {
    await using leader = await storeServer(json);
    let location = `http://n1:${leader.port}`;
    await using follower = await storeServer(({ path }) => [307, '', { location: `${location}${path}` }]);
    const definition = load(`image: x\nport: ${follower.port}\nready: GET /\nregister:\n${shapes.json[1]}\n`);
    const at = (name: string) => ({ name, index: 0, address: '127.0.0.1', all: ['n1', 'n2'] });
    await definition.ready(at('n1'), {}).catch(() => null);
    const session = await definition.workloads['register']?.(at('n2'), {});
    await session?.perform('write', 5, 'r0');
    expect(await session?.perform('read', null, 'r0')).toBe(5);
    location = 'http://elsewhere.invalid';
    await expect(session?.perform('write', 6, 'r0')).rejects.toThrow('which is not a node of the cluster');
    await session?.close?.();
  });

  test('that extracts the wrong part of a response is detected before the run starts', async () => {
    await using server = await storeServer(json);
    const definition = load(
      `image: x\nport: ${server.port}\nregister:\n  read: GET /items/{key} -> item.val\n  write: 'POST /items/{key} {"value":{value}}'\n`,
    );
    const at = { name: 'n1', index: 0, address: '127.0.0.1', all: ['n1'] };
    await expect(definition.prepare?.(at, {})).rejects.toThrow(
      /my-kv\.yaml:4: after a write of 1, a read returned null instead of 1\. The last response was "\{"item":\{"value":1\}\}"/,
    );
  });

  test('inserts secrets into its requests', async () => {
    let said: unknown = null;
    await using server = await storeServer(({ headers }) => {
      said = headers['authorization'];
      return [200, ''];
    });
    const definition = load(
      `image: x\nport: ${server.port}\nsecrets: [TOKEN]\nheaders: { Authorization: "Bearer {TOKEN}" }\n${register}`,
    );
    expect(definition.secrets).toEqual(['TOKEN']);
    await definition.ready({ name: 'n1', index: 0, address: '127.0.0.1', all: [] }, { TOKEN: 'hidden' });
    expect(said).toBe('Bearer hidden');
  });
});

describe('a client program', () => {
  const at = { name: 'n1', index: 0, address: '127.0.0.1', all: ['n1'] };

  test.each([
    [
      'writes nonsense',
      'cat; echo',
      /my-kv\.yaml:3: a read failed: the client program wrote "\{"f":"read".* instead of a result/,
    ],
    ['does not know its node', null, 'my-kv.yaml:3: the program needs the address of its node; add {address}'],
  ])('that %s is reported with its line number', async (_what, program, expected) => {
    await using server = await storeServer(json);
    const text = `image: x\nport: ${server.port}\nclient: ${program === null ? './client' : `${program} {address}`}\n`;
    const prepared = async (): Promise<unknown> => {
      const definition = load(text);
      expect(await definition.ready(at, {})).toBe(true);
      return definition.prepare?.(at, {});
    };
    await expect(prepared()).rejects.toThrow(expected);
  });
});
