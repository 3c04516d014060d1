/** The way of a UDP datagram. Nothing repairs what a link does to it. */

import { ERRNO } from '#simulator/tracer/constants';
import type { Endpoint } from '../inspection/capture.ts';
import type { Fate } from '../inspection/capture-events.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import type { PacketKind } from '../trace-file/trace-record.ts';
import { type Address, isLoopback } from './addresses.ts';
import type { Datagram } from './inbox.ts';
import { nameAnswer, namePort } from './name-server.ts';
import type { Socket } from './socket.ts';
import { OPTION } from './socket-options.ts';

const nothing = Buffer.alloc(0);

/** @throws Refusal for an address outside the cluster */
export function sendDatagram(thread: Thread, sender: Socket, datagram: Datagram): void {
  const { host, world } = thread;
  const { udp } = world.network;
  const { from, to, data } = datagram;
  if (to.port === namePort && (isLoopback(to.ip) ? !udp.isKnown(namePort) : udp.hostWith(to.ip) === undefined)) {
    const answer = nameAnswer(host, data);
    if (answer !== null) sender.inbox?.add({ from: to, to: from, data: answer });
    return;
  }
  const target = udp.hostAt(thread, to);
  const here = { host, address: from };
  const there = { host: target, address: to };
  world.inspector?.atSend(thread, here);
  const refuse = (): boolean => {
    if (hearsFrom(sender, to)) sender.inbox?.fail(ERRNO.ECONNREFUSED);
    return true;
  };
  host.traffic.noteSent(target);
  transmit([here, there], 'UDP', data, () => {
    if (giveToSocket(target, datagram)) {
      target.traffic.noteReceived(host, data, true);
      return true;
    }
    if (sender.peer !== null) transmit([there, here], 'ICMP', nothing, refuse);
    return false;
  });
}

export function multicastRefusal(thread: Thread): Error {
  return thread.refusal('uses multicast or broadcast, which is not simulated');
}

/** `arrive` runs for each copy that gets through, and returns whether a socket took it. */
function transmit(ends: readonly [Endpoint, Endpoint], kind: PacketKind, data: Buffer, arrive: () => boolean): void {
  const [{ host: from, address: source }, { host: to, address }] = ends;
  const { agenda, network, trace, inspector } = from.world;
  const route = network.route(from, to);
  trace.addPacket(from, to, kind, data);
  from.costs.notePacket(to);
  from.world.chatter.notePacket(from, to, data.length);
  const captured = inspector?.capture?.packet(kind, ends, data, { write: inspector.lastWriteOf(ends[0]) });
  const note = (fate: Fate): void => inspector?.capture?.fate(captured, fate);
  const passes = (): boolean => route.admits(source, address) && !to.formerIps.has(address.ip);
  if (!passes()) return note('cut');
  const deliver = (): void => note(passes() ? (arrive() ? 'delivered' : 'closed') : 'cut');
  if (kind === 'UDP' && network.isGated(from, to)) {
    note('held');
    return network.gate.add({ from: from.name, to: to.name, connection: null, deliver });
  }
  for (const delayNs of route.datagramDelaysNs(data.length, agenda.nowNs)) agenda.after(delayNs, deliver);
}

/** Returns whether a socket is there. A connected one comes first. SO_REUSEPORT gives all datagrams of a sender to one socket. */
function giveToSocket(host: Host, datagram: Datagram): boolean {
  const { from, to } = datagram;
  const sockets = host.world.network.udp.receivers(host, to, (one) => one.peer === null || hearsFrom(one, from));
  const connected = sockets.filter(({ peer }) => peer !== null);
  const turn = sockets[0]?.options.isOn(OPTION.SO_REUSEPORT) === true ? from.port % sockets.length : -1;
  const chosen = connected.at(-1) ?? sockets.at(turn);
  return chosen?.inbox?.add(datagram, chosen.options.number(OPTION.SO_RCVBUF)) === true;
}

/** Without a loopback interface of its own, a host may answer from its other address. */
function hearsFrom({ peer, host }: Socket, { ip, port }: Address): boolean {
  if (peer?.port !== port) return false;
  return peer.ip === ip || (!host.hasOwnLoopback && isLoopback(peer.ip) !== isLoopback(ip));
}
