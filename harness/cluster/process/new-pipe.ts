import { execFileSync } from 'node:child_process';
import { closeSync, constants, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';

/**
 * A real pipe, because programs cannot open `/dev/stdin` or `/dev/stdout` on a socket. `use`: what we do with `socket`. The caller gives
 * `descriptor` to a process and closes it.
 */
export function newPipe(logPath: string, use: 'read' | 'write'): Readonly<{ socket: Socket; descriptor: number }> {
  const path = `${logPath}.pipe`;
  execFileSync('mkfifo', ['-m', '600', path]);
  const both = openSync(path, constants.O_RDWR); // so no other opening waits
  const [reader, writer] = [openSync(path, 'r'), openSync(path, 'w')];
  closeSync(both);
  rmSync(path);
  return use === 'read'
    ? { socket: new Socket({ fd: reader, writable: false }), descriptor: writer }
    : { socket: new Socket({ fd: writer, readable: false }), descriptor: reader };
}
