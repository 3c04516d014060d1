import { constants, open } from 'node:fs/promises';
import { StringDecoder } from 'node:string_decoder';
import type Docker from 'dockerode';
import { hiddenSecrets, type Secrets } from '#foundation';
import { unlessRefused } from './engine.ts';

const headerBytes = 8;
const saveTimeoutMs = 600_000;

/** Copies the output that the engine keeps for the containers of a node to the node's log. Secrets are hidden before anything is written. */
export class SavedOutput {
  readonly #path: string;
  readonly #secrets: Secrets;
  /** Where the output of the latest container begins and ends in the log. */
  #latest = { id: '', startBytes: 0, endBytes: 0 };
  #saving: Promise<unknown> = Promise.resolve();

  constructor(path: string, secrets: Secrets) {
    this.#path = path;
    this.#secrets = secrets;
  }

  /** Saves all that `container` has printed, after the output of the containers that it has replaced. A removed one changes nothing. */
  save(container: Docker.Container): Promise<void> {
    const saved = this.#saving.then(() => unlessRefused([404, 409], () => this.#write(container)));
    this.#saving = saved.catch(() => null);
    return saved;
  }

  /** Writes over the previous copy instead of emptying the file first, because others may be reading it. */
  async #write(container: Docker.Container): Promise<void> {
    const output = await outputStream(container);
    const { id, startBytes, endBytes } = this.#latest;
    const latest = { id: container.id, startBytes: id === container.id ? startBytes : endBytes };
    const file = await open(this.#path, constants.O_WRONLY | constants.O_CREAT);
    try {
      let atBytes = latest.startBytes;
      for await (const lines of wholeLines(output)) {
        atBytes += (await file.write(hiddenSecrets(lines, this.#secrets), atBytes)).bytesWritten;
      }
      await file.truncate(atBytes);
      this.#latest = { ...latest, endBytes: atBytes };
    } finally {
      await file.close();
    }
  }
}

/**
 * The text in the engine's stream of a container's output, in pieces that end with a line. The engine splits long lines into parts, and
 * mixes the parts of standard output and standard error. They are joined again, so that no secret is split.
 */
export async function* wholeLines(output: AsyncIterable<Buffer>): AsyncGenerator<string> {
  const sources = new Map<number, { decoder: StringDecoder; begun: string }>();
  let unread = Buffer.alloc(0);
  for await (const chunk of output) {
    unread = Buffer.concat([unread, chunk]);
    let lines = '';
    // A header has the source in its first byte, and the length of the part in its last four.
    while (unread.length >= headerBytes && unread.length >= headerBytes + unread.readUInt32BE(4)) {
      const end = headerBytes + unread.readUInt32BE(4);
      const source = sources.get(unread.readUInt8(0)) ?? { decoder: new StringDecoder(), begun: '' };
      sources.set(unread.readUInt8(0), source);
      const text = source.decoder.write(unread.subarray(headerBytes, end));
      const lineEnd = text.lastIndexOf('\n') + 1;
      if (lineEnd > 0) lines += `${source.begun}${text.slice(0, lineEnd)}`;
      source.begun = lineEnd > 0 ? text.slice(lineEnd) : `${source.begun}${text}`;
      unread = unread.subarray(end);
    }
    if (lines !== '') yield lines;
  }
  for (const { begun } of sources.values()) if (begun !== '') yield `${begun}\n`;
}

/** The client library offers a stream only together with following, which does not end while the container runs. */
function outputStream(container: Docker.Container): Promise<AsyncIterable<Buffer>> {
  const request = {
    path: `/containers/${container.id}/logs?`,
    method: 'GET',
    isStream: true,
    abortSignal: AbortSignal.timeout(saveTimeoutMs),
    statusCodes: { 200: true },
    options: { stdout: true, stderr: true },
  };
  return new Promise((resolve, reject) => {
    (container.modem as Docker['modem']).dial(request, (error, stream) =>
      error === null ? resolve(stream as AsyncIterable<Buffer>) : reject(error),
    );
  });
}
