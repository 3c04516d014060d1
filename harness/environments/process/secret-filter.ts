import { execFileSync } from 'node:child_process';
import { appendFileSync, constants, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { hiddenSecrets, type Secrets } from '#foundation';

/** A longer line is written in pieces. */
const lineLengthMax = 1_000_000;

/**
 * A pipe whose output is appended to a log, line by line and without secrets. The caller gives `descriptor` to a process and closes it.
 * `drained` resolves when all writers have closed it. It is a real pipe, because programs cannot open `/dev/stdout` on a socket.
 */
export function secretFilter(
  logPath: string,
  secrets: Secrets,
): Readonly<{ descriptor: number; drained: Promise<void> }> {
  const path = `${logPath}.pipe`;
  execFileSync('mkfifo', ['-m', '600', path]);
  const input = new Socket({ fd: openSync(path, constants.O_RDONLY | constants.O_NONBLOCK), writable: false });
  const descriptor = openSync(path, 'w');
  rmSync(path);
  let pending = '';
  const write = (end: number): void => {
    const text = hiddenSecrets(pending.slice(0, end), secrets);
    pending = pending.slice(end);
    try {
      appendFileSync(logPath, text);
    } catch (error) {
      input.destroy(error as Error); // the node then sees a broken pipe, as it would see a full disk
    }
  };
  const { promise: drained, resolve } = Promise.withResolvers<void>();
  input.setEncoding('utf8').unref();
  input.on('data', (chunk: string) => {
    pending += chunk;
    write(pending.length > lineLengthMax ? pending.length : pending.lastIndexOf('\n') + 1);
  });
  input.on('end', () => write(pending.length));
  input.on('error', () => undefined); // `close` follows every error
  input.on('close', () => resolve());
  return { descriptor, drained };
}
