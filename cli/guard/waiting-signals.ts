import { constants, readdirSync, readFileSync, readlinkSync, readSync, writeSync } from 'node:fs';
import { constants as os } from 'node:os';
import { orElse } from '#foundation';

/** The message in which libuv passes a signal from its handler to the event loop: a pointer, and the number of the signal. */
const message = { sizeof: 16, signalAt: 8 } as const;

/**
 * The SIGINTs and SIGTERMs that have arrived, and that the main thread has not handled. Node tells no other thread about signals, so this looks
 * into the pipe in which they wait, and puts them back. It is the only kind of pipe that does not block and has both ends in this process.
 * Needs the /proc of Linux.
 */
export function waitingSignals(): number {
  const ends = readdirSync('/proc/self/fd').flatMap((name) => orElse(() => pipeEnd(Number(name)), []));
  let count = 0;
  for (const reader of ends.filter(({ isWriter }) => !isWriter)) {
    const writer = ends.find(({ pipe, isWriter }) => isWriter && pipe === reader.pipe);
    if (writer === undefined) continue;
    const bytes = Buffer.alloc(65_536);
    const size = orElse(() => readSync(reader.descriptor, bytes), 0);
    writeSync(writer.descriptor, bytes, 0, size);
    for (let at = 0; at + message.sizeof <= size; at += message.sizeof)
      count += Number([os.signals.SIGINT, os.signals.SIGTERM].includes(bytes.readInt32LE(at + message.signalAt)));
  }
  return count;
}

/** Empty: it is no pipe, or it blocks. */
function pipeEnd(descriptor: number): readonly Readonly<{ descriptor: number; pipe: string; isWriter: boolean }>[] {
  const pipe = readlinkSync(`/proc/self/fd/${descriptor}`);
  if (!pipe.startsWith('pipe:')) return [];
  const [, octal = '0'] = /^flags:\s*(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${descriptor}`, 'latin1')) ?? [];
  const flags = Number.parseInt(octal, 8);
  const isWriter = (flags & constants.O_WRONLY) !== 0;
  return (flags & constants.O_NONBLOCK) === 0 ? [] : [{ descriptor, pipe, isWriter }];
}
