import type Docker from 'dockerode';

const headerBytes = 8;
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

/** Without a terminal, the engine puts a header before each part: its source, and its length in the last four bytes. */
export function withoutHeaders(output: Buffer): Buffer {
  const parts: Buffer[] = [];
  for (let at = 0; at + headerBytes <= output.length; ) {
    const end = at + headerBytes + output.readUInt32BE(at + headerBytes / 2);
    parts.push(output.subarray(at + headerBytes, end));
    at = end;
  }
  return Buffer.concat(parts);
}
