import type Docker from 'dockerode';
import { type StampedLines, withoutStamp } from './stamped-lines.ts';

const headerBytes = 8;
const newline = 0x0a;
const linesMax = 200_000;

/** The last lines of a container's output. */
export async function containerOutput(
  container: Docker.Container,
  { tail = linesMax }: Readonly<{ tail?: number }>,
): Promise<string> {
  const { Config } = await container.inspect();
  const output = await container.logs({ stdout: true, stderr: true, follow: false, tail });
  return Config.Tty ? output.toString() : withoutHeaders(output).toString();
}

/** A container's last lines since a Unix time in seconds, with their times. */
export async function stampedOutput(container: Docker.Container, since: number): Promise<readonly StampedLines[]> {
  const { Config } = await container.inspect();
  const options = { stdout: true, stderr: true, since, tail: linesMax, timestamps: true };
  return stampedLines(await container.logs({ ...options, follow: false }), Config.Tty);
}

/** Takes the time stamps out of the engine's output. A long line comes in parts, and each part repeats the stamp. */
export function stampedLines(output: Buffer, hasTerminal: boolean): readonly StampedLines[] {
  if (hasTerminal) {
    return output
      .toString()
      .split(/(?<=\n)/)
      .map((line) => {
        const { stamp, unixMs } = withoutStamp(Buffer.from(line));
        return { text: line.replaceAll(stamp, ''), unixMs };
      });
  }
  const lines: StampedLines[] = [];
  const parts = partsOf(output).map(withoutStamp);
  let begun: Buffer[] = [];
  for (const [at, { bytes, unixMs }] of parts.entries()) {
    begun.push(bytes);
    if (bytes.at(-1) !== newline && at < parts.length - 1) continue;
    lines.push({ text: Buffer.concat(begun).toString(), unixMs });
    begun = [];
  }
  return lines;
}

/** Without a terminal, the engine puts a header before each part: its source, and its length in the last four bytes. */
export function withoutHeaders(output: Buffer): Buffer {
  return Buffer.concat(partsOf(output));
}

function partsOf(output: Buffer): readonly Buffer[] {
  const parts: Buffer[] = [];
  for (let at = 0; at + headerBytes <= output.length; ) {
    const end = at + headerBytes + output.readUInt32BE(at + headerBytes / 2);
    parts.push(output.subarray(at + headerBytes, end));
    at = end;
  }
  return parts;
}
