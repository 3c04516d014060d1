import type { RoutedMessage } from '#interfaces';
import type { Capture, Packet } from './read-capture.ts';

const serverPort = 20_000;
const clientPorts = { first: 30_000, count: 35_000 } as const;
/** 10.0.1.1, which no node has. */
const firstServiceIp = 0x0a_00_01_01;

/** Adds the messages that a router has carried, as datagrams. Each service that they name becomes a host. `atNs`: the end of their way. */
export function withRoutedMessages(
  capture: Capture,
  messages: readonly (RoutedMessage & Readonly<{ atNs: number }>)[],
): Capture {
  if (messages.length === 0) return capture;
  const named = new Set(messages.flatMap(({ from, to }) => [from, to].filter((end) => typeof end === 'string')));
  const services = [...named].filter((name) => !capture.hosts.some((host) => host.name === name)).toSorted();
  const hosts = capture.hosts.toSpliced(-1, 0, ...services.map((name, at) => ({ name, ip: firstServiceIp + at })));
  const clients = hosts.length - 1;
  const moved = (host: number): number => (host === capture.hosts.length - 1 ? clients : host);
  const hostOf = (end: string | number): number =>
    typeof end === 'number' ? clients : hosts.findIndex(({ name }) => name === end);
  const portOf = (end: string | number): number =>
    typeof end === 'number' ? clientPorts.first + (end % clientPorts.count) : serverPort;
  const datagrams = messages.map(
    ({ from, to, text, tookNs, fate, atNs }): Packet => ({
      kind: 'UDP',
      from: hostOf(from),
      to: hostOf(to),
      fromPort: portOf(from),
      toPort: portOf(to),
      data: Buffer.from(text),
      writtenNs: atNs - tookNs,
      sentNs: atNs - tookNs,
      arrivedNs: fate === 'cut' ? null : atNs,
      isTaken: fate === 'delivered',
      obstacle: fate === 'cut' ? 'cut' : null,
    }),
  );
  const others = capture.packets.map((packet) => ({ ...packet, from: moved(packet.from), to: moved(packet.to) }));
  return { ...capture, hosts, packets: [...others, ...datagrams].toSorted((one, other) => one.sentNs - other.sentNs) };
}
