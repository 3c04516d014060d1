import type { Server } from 'node:net';
import { parseMessage } from '../parse-message.ts';
import type { PeerBundle } from '../ports.ts';
import type { Message } from '../protocol/messages.ts';
import { type FramedConnection, framedServer } from './framed-server.ts';
import { peerFrameBytesMax, peerProtocolVersion } from './peer-protocol.ts';
import type { PeerTraffic } from './peer-traffic.ts';

const connectionsMax = 1_024;

/** `connected`: the peer with this index has introduced itself. */
type PeerEvents = Readonly<{ connected: (from: number) => void; receive: (bundle: PeerBundle) => void }>;

/** The port for peers. Only the newest connection of each peer counts. */
export function peerServer(
  self: string,
  names: readonly string[],
  traffic: PeerTraffic,
  { connected, receive }: PeerEvents,
): Server {
  const newest = new Map<number, FramedConnection>();
  return framedServer(peerFrameBytesMax, connectionsMax, {
    introduce: (hello, connection) => {
      const from = peerOf(hello, self, names);
      if (typeof from === 'string') return from;
      newest.get(from)?.close();
      newest.set(from, connection);
      connected(from);
      return (message, frame) => {
        if (typeof message === 'number') return connection.write(message);
        const messages: Message[] = [];
        const items: readonly unknown[] = Array.isArray(message) ? message : [null];
        for (const item of items) {
          const one = parseMessage(item);
          if (one === null) break;
          traffic.receivedMessage();
          messages.push(one);
        }
        const isWhole = messages.length === items.length;
        receive({ from, messages, frame: isWhole ? frame : null });
        if (!isWhole) connection.close();
      };
    },
    received: (bytes) => traffic.receivedBytes(bytes),
    closed: (connection) => {
      for (const [from, held] of newest) if (held === connection) newest.delete(from);
    },
  });
}

/**
 * The index of the peer that sent `hello`, or the reason for a refusal. The reason repeats nothing from the message.
 */
function peerOf(hello: unknown, self: string, names: readonly string[]): number | string {
  if (typeof hello !== 'object' || hello === null) return 'the first frame is not a hello';
  const { kind, role, version, from, to } = hello as Record<string, unknown>;
  if (kind !== 'hello' || role !== 'peer') return 'the first frame is not a peer hello';
  if (version !== peerProtocolVersion) return `this node speaks version ${peerProtocolVersion} of the peer protocol`;
  if (to !== self) return `this node is ${self}`;
  const index = names.findIndex((name) => name === from);
  return index === -1 || from === self ? `the sender is not a peer of ${self}` : index;
}
