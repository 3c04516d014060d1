import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';

const message = (kind: string, body: string): string => `${kind}\0\0\0${String.fromCodePoint(body.length + 4)}${body}`;
const row = (digit: number): string => message('D', `\0\u0001\0\0\0\u0001${digit}`);
const ready = message('Z', 'I');
const standby = message('E', 'C25006\0Mread-only\0\0') + ready;

/** A server that answers one query, and then closes the connection. */
async function server(answer: string, greeting = ready): Promise<string> {
  const listening = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .on('data', (data) => (String(data).startsWith('Q') ? socket.end(answer) : socket.write(greeting))),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void listening.close());
  await once(listening, 'listening');
  return `127.0.0.1:${(listening.address() as AddressInfo).port}`;
}

async function perform(f: string, ...servers: readonly string[]): Promise<unknown> {
  const options = { cwd: import.meta.dirname, input: JSON.stringify({ f, value: 1 }), timeout: 60_000 };
  return JSON.parse((await execa('python3', ['-IS', 'client.py', ...servers], options)).stdout);
}

describe('the client of Patroni', { tags: ['python3'] }, () => {
  test('goes from a standby to the primary, and names it', async () => {
    const node = await server(row(3) + row(4) + ready);
    expect(await perform('read', await server(standby), node)).toEqual({ type: 'ok', value: [3, 4], node });
  });

  test.each([
    ['the connection breaks', ''],
    ['the commit stops waiting for the standby', message('N', 'C01000\0Mcanceling wait\0\0') + ready],
  ])('neither repeats nor decides a write if %s', async (_, answer) => {
    expect(await perform('add', await server(answer), await server(ready))).toMatchObject({ type: 'info' });
  });

  test('returns no rows of a read that did not commit', async () => {
    expect(await perform('read', await server(row(3)))).toMatchObject({ type: 'fail' });
  });

  test('fails a write that no server has accepted', async () => {
    const starting = await server(ready, message('E', 'C57P03\0Mstarting up\0\0'));
    expect(await perform('add', starting)).toMatchObject({ type: 'fail', error: 'starting up' });
    expect(await perform('add', await server(standby))).toMatchObject({ type: 'fail' });
  });
});
