import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { encodeFrame } from '../framing.ts';
import { PeerLink } from './peer-link.ts';
import { peerProtocolVersion } from './peer-protocol.ts';
import { PeerTraffic } from './peer-traffic.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }));
afterEach(() => void vi.useRealTimers());

/**
 * A link to a peer that ends every connection, like a proxy for a node that is down. It answers first if `isUp` is set. `random`: the
 * link's random numbers.
 */
async function linkToClosingPeer(random = 0.5) {
  const randomNumbers = vi.spyOn(Math, 'random').mockReturnValue(random);
  const peer = { isUp: false };
  const server = createServer((socket) => {
    socket.on('error', () => {}).resume();
    socket.end(peer.isUp ? encodeFrame(0) : '');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const startMs = performance.now();
  const dialsMs: number[] = [];
  let closed: Promise<unknown> = Promise.resolve();
  const onDial = (event: unknown): void => {
    dialsMs.push(performance.now() - startMs);
    closed = new Promise((resolve) => (event as { socket: Socket }).socket.once('close', resolve));
  };
  subscribe('net.client.socket', onDial);
  const logger = { info: vi.fn<() => void>(), warn: vi.fn<() => void>(), error: vi.fn<() => void>() };
  const link = new PeerLink(
    { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    { kind: 'hello', role: 'peer', version: peerProtocolVersion, from: 'n1', to: 'n2', incarnation: 1 },
    new PeerTraffic(),
    logger,
  );
  onTestFinished(() => {
    link.stop();
    randomNumbers.mockRestore();
    unsubscribe('net.client.socket', onDial);
    server.close();
  });
  const passTime = async (forMs: number): Promise<void> => {
    await closed;
    for (let passedMs = 0; passedMs < forMs; passedMs += 50) {
      vi.advanceTimersByTime(50);
      await closed;
    }
  };
  return { link, peer, dialsMs, logger, passTime };
}

test('backs off up to a limit when dialing a peer that is down, and logs nothing', async () => {
  const { dialsMs, logger, passTime } = await linkToClosingPeer();
  await passTime(1_600);
  expect(dialsMs).toEqual([0, 50, 150, 350, 750, 1_150, 1_550]);
  expect(logger.info).not.toHaveBeenCalled();
});

test('varies its waits, so that the nodes do not all dial at once', async () => {
  const { dialsMs, passTime } = await linkToClosingPeer(0);
  await passTime(1_000);
  expect(dialsMs).toEqual([0, 50, 150, 300, 600, 900]);
});

test('dials immediately when the peer has connected to this node', async () => {
  const { link, dialsMs, passTime } = await linkToClosingPeer();
  await passTime(800);
  link.onPeerSeen();
  await passTime(50);
  expect(dialsMs.slice(-3)).toEqual([750, 800, 850]);
});

test('redials soon after losing a peer that had answered, and logs the loss', async () => {
  const { peer, dialsMs, logger, passTime } = await linkToClosingPeer();
  await passTime(700);
  peer.isUp = true;
  await passTime(50);
  expect(logger.info.mock.calls).toEqual([['lost a peer', { peer: 'n2' }]]);
  await passTime(50);
  expect(dialsMs.slice(-2)).toEqual([750, 800]);
});

test('does not dial after it was stopped', async () => {
  const { link, dialsMs, passTime } = await linkToClosingPeer();
  await passTime(0);
  link.stop();
  link.onPeerSeen();
  expect(dialsMs).toEqual([0]);
});
