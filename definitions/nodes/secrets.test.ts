import { afterEach, beforeEach, expect, test } from 'vitest';
import type { StartInContainer } from '#interfaces';
import { equalNodes } from '#nemesis';
import type { Session, SystemDefinition } from '../definition.ts';
import { definedSystem } from './defined-system.ts';

const variable = 'BALLOTPROOF_TEST_SECRET';
const node = { name: 'n1', index: 0, address: '127.0.0.1', all: ['n1'] };
const address = { node: 'n1', client: { host: '127.0.0.1', port: 1 }, adminPort: null };

beforeEach(() => {
  process.env[variable] = 'hunter2';
});
afterEach(() => {
  delete process.env[variable];
});

/** A system whose client and readiness check leak the secret in their errors. */
function leaky(): ReturnType<typeof definedSystem> {
  const leak = (s: Readonly<Record<string, string>>): never => {
    throw new Error(`login with ${s[variable]} failed`);
  };
  const definition: SystemDefinition = {
    image: 'x',
    nodes: 1,
    secrets: [variable],
    command: (_at, s) => `server --password "${s[variable]}"`,
    ready: async (_at, s) => leak(s),
    prepare: async (_at, s) => leak(s),
    workloads: { register: (_at, s): Session => ({ perform: async () => leak(s) }) },
  };
  return definedSystem({
    name: 'leaky',
    definition,
    settings: {},
    ...equalNodes(['n1']),
    workload: 'register',
    image: null,
  });
}

test('nodes get a secret as an environment variable, and the stored command contains only its name', () => {
  const { container } = leaky();
  expect(container?.environment(node)).toMatchObject({ [variable]: 'hunter2' });
  expect(container?.script(node, 'first', {} as StartInContainer)).toBe(`server --password "\${${variable}}"`);
});

test('client, readiness and preparation errors do not leak the secret', async () => {
  const system = leaky();
  await using client = system.connect(address);
  const attempt = { client: 'c', sequence: 1, acknowledged: 1, f: 'write', key: 'r0', value: 1 };
  const hidden = `login with [${variable}] failed`;
  expect(await client.attempt(attempt, 1000)).toMatchObject({ error: hidden });
  expect(await system.isReady(address)).toBe(false);
  expect(system.refusal?.('n1')).toBe(hidden);
  await expect(system.prepare?.(address)).rejects.toThrow(hidden);
});

test('an unset secret is reported before anything starts', () => {
  delete process.env[variable];
  expect(leaky).toThrow(`leaky needs the secret ${variable}, but it is not set in the environment.`);
});

test.each(['x', '07', '47110'])('the secret %s is refused, because it cannot be hidden', (value) => {
  process.env[variable] = value;
  expect(leaky).toThrow(`the secret ${variable} is one character or a number of fewer than 6 digits`);
});
