/** Closing descriptors, and `ioctl`. The kernel runs most of these calls. */

import type { Arguments } from '#simulator/tracer';
import {
  ERRNO,
  FIONBIO,
  FIONREAD,
  SIOCDEVPRIVATE,
  SIOCGIFADDR,
  SIOCGIFCONF,
  SIOCGIFNAME,
} from '#simulator/tracer/constants';
import { ifconf, ifreq } from '#simulator/tracer/structures';
import { type Interface, interfaceFacts, interfacesOf } from '../network/interfaces.ts';
import type { Thread } from '../processes/thread.ts';
import { datagramSocket } from './datagram-calls.ts';
import { answerMissing, type Handlers, handlers } from './handlers.ts';

const lastOfSockets = SIOCDEVPRIVATE + 15;

export const descriptorCalls: Handlers = handlers({
  'close dup2 dup3': ({ host }, { descriptor }) => host.streams.forget(descriptor),
  close_range: ({ host }) => host.streams.forgetAll(),
  ioctl: (thread, args) => {
    if (args.command === FIONBIO && thread.memory.readInt(args.valueAt) === 0) thread.host.streams.forgetAll();
    controlSocket(thread, args);
  },
});

/** `ioctl` on a socket. The kernel would describe the real interfaces, and count the marks of an `Inbox`. */
function controlSocket(thread: Thread, { descriptor, command, valueAt }: Arguments<'ioctl'>): void {
  const { memory, host } = thread;
  if (command === FIONREAD) {
    const own = datagramSocket(thread, thread.inspect(descriptor));
    if (own === null) return;
    memory.writeInt(valueAt, own.inbox.next?.data.length ?? 0);
    return thread.answer(0);
  }
  if (command < SIOCGIFNAME || command > lastOfSockets || thread.inspect(descriptor)?.isSocket !== true) return;
  if (command === SIOCGIFCONF) return listInterfaces(thread, valueAt);
  if (interfaceFacts[command] === undefined)
    return answerMissing(thread, `the ioctl 0x${command.toString(16)} of a socket`, 'EOPNOTSUPP');
  const asked = memory.read(valueAt, ifreq.sizeof);
  const found = interfacesOf(host).find(({ name, index }) =>
    command === SIOCGIFNAME ? index === ifreq.ifr_ifindex.get(asked) : asked.toString().startsWith(`${name}\0`),
  );
  if (found !== undefined) memory.write(valueAt, requestFor(found, command));
  thread.answer(found === undefined ? -ERRNO.ENODEV : 0);
}

/** `listAt`: a `struct ifconf`. Without a buffer, it only gets the size. */
function listInterfaces(thread: Thread, listAt: number): void {
  const { memory, host } = thread;
  const bufferAt = memory.get(ifconf.ifc_buf, listAt);
  const count = bufferAt === 0 ? undefined : Math.floor(Math.max(0, memory.get(ifconf.ifc_len, listAt)) / ifreq.sizeof);
  const requests = interfacesOf(host).map((one) => Buffer.concat([requestFor(one, SIOCGIFADDR)], ifreq.sizeof));
  const list = Buffer.concat(requests.slice(0, count));
  if (bufferAt !== 0) memory.write(bufferAt, list);
  memory.set(ifconf.ifc_len, listAt, list.length);
  thread.answer(0);
}

function requestFor(one: Interface, command: number): Buffer {
  const name = Buffer.from(one.name.padEnd(ifreq.ifr_name.size, '\0'));
  return Buffer.concat([name, interfaceFacts[command]?.(one) ?? Buffer.alloc(0)]);
}
