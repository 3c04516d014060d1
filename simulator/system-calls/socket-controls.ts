/** `ioctl` on a socket. The kernel would tell about the real interfaces, and about the marks of an `Inbox`. */
import type { Arguments } from '#simulator/tracer';
import { ERROR } from '../linux.ts';
import { type Interface, interfaceFacts, interfacesOf, SIOCGIF } from '../network/interfaces.ts';
import type { Thread } from '../processes/thread.ts';
import { datagramSocket } from './datagram-calls.ts';
import { answerMissing } from './handlers.ts';

const [FIONREAD, lastOfSockets] = [0x541b, 0x89ff];
/** A `struct ifreq`. */
const [nameBytes, requestBytes] = [16, 40];

export function controlSocket(thread: Thread, { descriptor, command, valueAt }: Arguments<'ioctl'>): void {
  const { memory, host } = thread;
  if (command === FIONREAD) {
    const own = datagramSocket(thread, thread.inspect(descriptor));
    if (own === null) return;
    memory.writeInt(valueAt, own.inbox.next?.data.length ?? 0);
    return thread.answer(0);
  }
  if (command < SIOCGIF.NAME || command > lastOfSockets || thread.inspect(descriptor)?.isSocket !== true) return;
  if (command === SIOCGIF.CONF) return listInterfaces(thread, valueAt);
  if (interfaceFacts[command] === undefined)
    return answerMissing(thread, `the ioctl 0x${command.toString(16)} of a socket`, 'EOPNOTSUPP');
  const asked = memory.read(valueAt, requestBytes);
  const found = interfacesOf(host).find(({ name, index }) =>
    command === SIOCGIF.NAME ? index === asked.readInt32LE(nameBytes) : asked.toString().startsWith(`${name}\0`),
  );
  if (found !== undefined) memory.write(valueAt, requestFor(found, command));
  thread.answer(found === undefined ? -ERROR.ENODEV : 0);
}

/** `listAt`: a `struct ifconf`. Without a buffer, it only gets the size. */
function listInterfaces(thread: Thread, listAt: number): void {
  const { memory, host } = thread;
  const bufferAt = memory.readWord(listAt + 8);
  const count = bufferAt === 0 ? undefined : Math.floor(Math.max(0, memory.readInt(listAt)) / requestBytes);
  const requests = interfacesOf(host).map((one) => Buffer.concat([requestFor(one, SIOCGIF.ADDR)], requestBytes));
  const list = Buffer.concat(requests.slice(0, count));
  if (bufferAt !== 0) memory.write(bufferAt, list);
  memory.writeInt(listAt, list.length);
  thread.answer(0);
}

function requestFor(one: Interface, command: number): Buffer {
  const name = Buffer.from(one.name.padEnd(nameBytes, '\0'));
  return Buffer.concat([name, interfaceFacts[command]?.(one) ?? Buffer.alloc(0)]);
}
