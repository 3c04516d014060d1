import { expect, test } from 'vitest';
import { PacketGate } from './packet-gate.ts';

const passage = { from: ['n1'], to: ['n2'] };

/** Offers packets from n1 to a closed gate. Each has the bytes from `first` on, and is known by that number. */
function offered(protocol: 6 | 17, ...packets: readonly (readonly [first: number, bytes: number])[]) {
  const gate = new PacketGate();
  const arrived: number[] = [];
  gate.messages.hold([]);
  for (const [first, bytes] of packets) {
    const packet = Buffer.alloc(40 + bytes);
    [packet[0], packet[9], packet[32]] = [0x45, protocol, 0x50];
    packet.writeUInt32BE(first, 24);
    if (!gate.takes(packet, { from: 'n1', to: 'n2' }, () => arrived.push(first))) arrived.push(first);
  }
  return { messages: gate.messages, arrived };
}

test('an acknowledgement passes, and a retransmission is no new message, also when the numbers wrap', () => {
  const last = 2 ** 32 - 10;
  const { messages, arrived } = offered(6, [last, 10], [0, 5], [last, 15], [5, 0]);
  expect(arrived).toEqual([5]);
  messages.pass({ ...passage, repeat: 'twice' });
  expect(arrived).toEqual([5, last, 0]);
});

test('a datagram can arrive twice', () => {
  const { messages, arrived } = offered(17, [1, 10]);
  messages.pass({ ...passage, repeat: 'twice' });
  expect(arrived).toEqual([1, 1]);
});

test('the held segments of an ended node are lost', () => {
  const { messages, arrived } = offered(6, [1, 10]);
  messages.disconnect('n1');
  messages.open();
  expect(arrived).toEqual([]);
});
