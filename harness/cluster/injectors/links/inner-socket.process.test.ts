import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { invariant } from '#foundation';
import type { InnerLine } from '#interfaces';
import { clientsSender } from '#nemesis';
import { ProxyNetwork } from './proxy-network.ts';

const link = { from: clientsSender, to: 'n1' };
const deaf = { onBytes: () => undefined, onError: () => undefined };

type Connected = Readonly<{ network: ProxyNetwork; line: InnerLine; peer: Socket; got: string[]; heard: string[] }>;

/** A line to n1, which has carried one request. `got`: what the server has seen since; `heard`: what the client has. */
async function connected(): Promise<Connected> {
  const server = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const network = await ProxyNetwork.open(['n1', 'n2']);
  const { port } = server.address() as AddressInfo;
  network.retarget('n1', '127.0.0.1', { peer: port, client: port });
  const [got, heard]: [string[], string[]] = [[], []];
  const line = network.dialInside(network.clientAddress('n1'), {
    onBytes: (bytes) => heard.push(bytes?.toString() ?? 'end'),
    onError: ({ message }) => heard.push(message),
  });
  invariant(line !== null && line !== 'refused', 'an open link takes a line');
  line.write(Buffer.from('first'));
  const [peer] = (await once(server, 'connection')) as [Socket];
  onTestFinished(async () => {
    await network[Symbol.asyncDispose]();
    peer.destroy();
    server.close();
  });
  expect(String(await once(peer, 'data'))).toBe('first');
  peer.on('data', (bytes) => got.push(String(bytes)));
  peer.on('end', () => got.push('end')).on('error', () => got.push('reset'));
  return { network, line, peer, got, heard };
}

test('bytes and ends pass in both directions', async () => {
  const { line, peer, got, heard } = await connected();
  peer.end('answer');
  await expect.poll(() => heard).toEqual(['answer', 'end']);
  line.write(Buffer.from('second'));
  line.close();
  await expect.poll(() => got).toEqual(['second', 'end']);
});

test('a cut holds both directions, and the heal resets them', async () => {
  const { network, line, peer, got, heard } = await connected();
  const owner = {};
  await network.cut(owner, [link]);
  line.write(Buffer.from('lost'));
  expect(network.proxy(link).stopped).toBe(1);
  expect(network.dialInside(network.clientAddress('n1'), deaf)).toBe('refused');
  await new Promise((resolve) => peer.write('lost', resolve));
  await network.restore(owner, [link]);
  await expect.poll(() => ({ got, heard })).toEqual({ got: ['reset'], heard: ['read ECONNRESET'] });
});

test('the client hears of a reset by the server', async () => {
  const { peer, heard } = await connected();
  peer.resetAndDestroy();
  await expect.poll(() => heard).toEqual(['read ECONNRESET']);
});

test('an answer to a client that has left resets the server', async () => {
  const { network, line, peer, heard } = await connected();
  line.close();
  await expect.poll(() => peer.write('late') && !peer.destroyed).toBe(false);
  expect(heard).toEqual([]);
  expect(network.proxy(link).hasPendingData).toBe(false);
});

test('a node that is down refuses a line, and only the open links of clients take one', async () => {
  const { network } = await connected();
  const address = network.clientAddress('n2');
  expect(network.dialInside(address, deaf)).toBe('refused');
  expect(network.dialInside(network.proxy({ from: 'n2', to: 'n1' }).address, deaf)).toBeNull();
  await network[Symbol.asyncDispose]();
  expect(network.dialInside(address, deaf)).toBeNull();
});
