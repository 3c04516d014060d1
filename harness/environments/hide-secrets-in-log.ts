import { once } from 'node:events';
import { createReadStream, createWriteStream } from 'node:fs';
import { chmod, rename, rm } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream/promises';
import { hiddenSecrets, type Secrets } from '#foundation';

/** Replaces the secrets in a log by their names. A missing log is not an error. */
export async function hideSecretsInLog(path: string, secrets: Secrets): Promise<void> {
  if (Object.keys(secrets).length === 0) return;
  const cleaned = `${path}.cleaned`;
  try {
    const input = createReadStream(path);
    // If the log is missing, do not create the new file: it could appear after it was removed.
    await once(input, 'open');
    const lines = createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY });
    await pipeline(hiddenLines(lines, secrets), createWriteStream(cleaned));
    await rename(cleaned, path);
    await chmod(path, 0o666); // its node may start again, as any user
  } catch (error) {
    await rm(cleaned, { force: true });
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOENT')) throw error;
  }
}

async function* hiddenLines(lines: AsyncIterable<string>, secrets: Secrets): AsyncGenerator<string> {
  for await (const line of lines) yield `${hiddenSecrets(line, secrets)}\n`;
}
