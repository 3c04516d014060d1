import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { NotConnected, type SystemDefinition } from '../definition.ts';
import { loadYamlDefinition } from './load-yaml-definition.ts';

describe('with certificates', { tags: ['openssl'] }, () => {
  let folder = '';
  const at = { name: 'n1', index: 0, address: '127.0.0.1', all: ['n1'] };
  const text = (name: string): string => readFileSync(join(folder, name), 'utf8');

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'ballotproof-tls-'));
    for (const name of ['n1', 'client']) {
      const request = `req -x509 -newkey ed25519 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.pem`;
      execFileSync('openssl', request.split(' '), { cwd: folder, stdio: 'ignore' });
    }
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  function load(line: string, port = 1): SystemDefinition {
    const path = join(folder, 'kv.yaml');
    writeFileSync(path, `${line}\nimage: kv\nport: ${port}\nregister: { read: GET /, write: PUT / }\n`);
    return loadYamlDefinition(path);
  }

  /** Reads from a server that requires a client certificate. */
  async function readWith(tls: string): Promise<unknown> {
    const options = { cert: text('n1.pem'), key: text('n1.key'), ca: text('client.pem'), requestCert: true };
    await using server = createServer(options, (_request, response) => void response.end('7'));
    await once(server.listen(0, at.address), 'listening');
    const session = await load(`tls: ${tls}`, (server.address() as AddressInfo).port).workloads['register']?.(at, {});
    onTestFinished(() => void session?.close?.());
    return await session?.perform('read', null, 'r1');
  }

  test('a client presents its certificate and accepts one that lacks the node address', async () => {
    expect(await readWith('{ ca: n1.pem, cert: client.pem, key: client.key }')).toBe(7);
  });

  test('a client sends nothing to a node whose certificate is signed by another CA', async () => {
    await expect(readWith('{ ca: client.pem, cert: client.pem, key: client.key }')).rejects.toThrow(NotConnected);
  });

  test('each node gets its own file from this machine', () => {
    expect(load('files: { /node.pem: { from: "{node}.pem" } }').files?.(at, {})).toEqual({
      '/node.pem': text('n1.pem'),
    });
  });

  test.each([
    ['tls: { cert: client.pem, key: client.key }', '"tls.ca" is missing'],
    ['tls: { ca: n1.pem, cert: client.pem }', 'go together'],
    ['tls: { ca: n1.pem, cert: client.pem, key: n1.key }', 'the key must match'],
    ['tls: { ca: n1.key }', 'must be in PEM'],
    ['tls: { ca: none.pem }', 'none.pem cannot be read'],
  ])('%s is rejected with its line number', (line, sentence) => {
    expect(() => load(line)).toThrow(new RegExp(`kv\\.yaml:1: .*${sentence}`));
  });
});
