import { StringDecoder } from 'node:string_decoder';
import type Docker from 'dockerode';
import { BegunLine, type Secrets } from '#foundation';
import { rewriteLog, type StampedLines } from '#harness/stored';
import { type LogMark } from '#interfaces';
import { unlessRefused } from './engine.ts';
import { framedOutput } from './framed-output.ts';
import { withoutStamp } from './stamped-lines.ts';

const headerBytes = 8;
const saveTimeoutMs = 600_000;

/** `since`: as in `OutputRequest` (default: 0). `hasTerminal`: as the container was created (default: false). `followed` stands in for the engine. */
type OutputSource = Readonly<{
  since?: number;
  hasTerminal?: boolean;
  followed?: Readonly<{ read(): Promise<AsyncIterable<Buffer>> }> | undefined;
}>;

/** Copies the output that the engine keeps for the containers of a node to the node's log. */
export class SavedOutput {
  readonly #path: string;
  readonly #secrets: Secrets;
  /** The latest container, and the marks of the log before its output and with it. */
  #latest: Readonly<{ id: string; before: readonly LogMark[]; marks: readonly LogMark[] }> = {
    id: '',
    before: [],
    marks: [],
  };
  #saving: Promise<unknown> = Promise.resolve();

  constructor(path: string, secrets: Secrets) {
    this.#path = path;
    this.#secrets = secrets;
  }

  /** The Unix times of the saved lines. */
  get stamps(): readonly LogMark[] {
    return this.#latest.marks;
  }

  /** Saves all that `container` has printed, after the output of the containers that it has replaced. A removed one changes nothing. */
  save(container: Docker.Container, source: OutputSource = {}): Promise<void> {
    const saved = this.#saving.then(() => unlessRefused([404, 409], () => this.#write(container, source)));
    this.#saving = saved.catch(() => null);
    return saved;
  }

  async #write(container: Docker.Container, { since = 0, hasTerminal, followed }: OutputSource): Promise<void> {
    const stream = await (followed?.read() ?? outputStream(container, { since }));
    const output = hasTerminal === true ? framedOutput(stream) : stream;
    const before = this.#latest.id === container.id ? this.#latest.before : this.#latest.marks;
    const marks = [...before];
    await rewriteLog(this.#path, wholeLines(output, this.#secrets), { secrets: this.#secrets, marks });
    this.#latest = { id: container.id, before, marks };
  }
}

/**
 * The text in the engine's stream of a container's output, in pieces that end with a line. The engine splits long lines into parts, and
 * mixes the parts of standard output and standard error. They are joined again, so that no secret is split. Only a very long line stays in pieces.
 */
export async function* wholeLines(
  output: AsyncIterable<Buffer>,
  secrets: Secrets = {},
): AsyncGenerator<readonly StampedLines[]> {
  const sources = new Map<number, { decoder: StringDecoder; begun: BegunLine; unixMs: number | null }>();
  let unread = Buffer.alloc(0);
  for await (const chunk of output) {
    unread = Buffer.concat([unread, chunk]);
    const lines: StampedLines[] = [];
    // A header has the source in its first byte, and the length of the part in its last four.
    while (unread.length >= headerBytes && unread.length >= headerBytes + unread.readUInt32BE(4)) {
      const end = headerBytes + unread.readUInt32BE(4);
      const source = sources.get(unread.readUInt8(0)) ?? {
        decoder: new StringDecoder(),
        begun: new BegunLine(secrets),
        unixMs: null,
      };
      sources.set(unread.readUInt8(0), source);
      const { bytes, unixMs } = withoutStamp(unread.subarray(headerBytes, end));
      source.unixMs = unixMs;
      const text = source.begun.add(source.decoder.write(bytes));
      if (text !== '') lines.push({ text, unixMs });
      unread = unread.subarray(end);
    }
    if (lines.length > 0) yield lines;
  }
  for (const { begun, unixMs } of sources.values()) {
    const rest = begun.end();
    if (rest !== '') yield [{ text: `${rest}\n`, unixMs }];
  }
}

/**
 * `since`: the Unix time in seconds before which output is left out. `tail`: the number of last lines (default: all). `followsUntil`: the
 * stream goes on until this aborts, or the container ends.
 */
export type OutputRequest = Readonly<{ since: number; tail?: number; followsUntil?: AbortSignal }>;

/** The client library offers a stream only together with following, which does not end while the container runs. */
export function outputStream(
  container: Docker.Container,
  { followsUntil, ...range }: OutputRequest,
): Promise<AsyncIterable<Buffer>> {
  const request = {
    path: `/containers/${container.id}/logs?`,
    method: 'GET',
    isStream: true,
    abortSignal: followsUntil ?? AbortSignal.timeout(saveTimeoutMs),
    statusCodes: { 200: true },
    options: {
      stdout: true,
      stderr: true,
      timestamps: true,
      ...range,
      ...(followsUntil !== undefined && { follow: true }),
    },
  };
  return new Promise((resolve, reject) => {
    (container.modem as Docker['modem']).dial(request, (error, stream) =>
      error === null ? resolve(stream as AsyncIterable<Buffer>) : reject(error),
    );
  });
}
