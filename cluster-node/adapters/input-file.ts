import { closeSync, mkdirSync, openSync, readdirSync, rmSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { ArrivedFrames } from '../arrived-frames.ts';
import { EffectsChecksum } from '../effects-checksum.ts';
import { endLine, fullLine, headLine, type LifeName } from '../input-codec.ts';
import { InputLines } from '../input-lines.ts';
import type { InputLog, PeerBundle, SteppedBatch } from '../ports.ts';

const flushEveryMs = 50;
const flushAtBytes = 256 * 1024;
/** The maximum size of a file. Batches beyond it are not recorded and cannot be replayed. */
const sizeBytesMax = 512 * 1024 * 1024;
/** The maximum total size of the files of earlier incarnations, so that a long run does not fill the disk. */
export const earlierBytesMax: number = 64 * 1024 * 1024;

/**
 * Records the inputs of one incarnation of a node in `<directory>/<incarnation>`, a few milliseconds late; a crash
 * loses the tail. The oldest files are removed if the earlier ones are too large together. An existing file of this
 * name is replaced: it belongs to an incarnation that ended before its first record was durable.
 */
export class InputFile implements InputLog {
  readonly #self: number;
  readonly #descriptor: number;
  readonly #checksum = new EffectsChecksum();
  readonly #lines = new InputLines();
  readonly #arrived = new ArrivedFrames();
  readonly #timer: NodeJS.Timeout;
  #sizeBytes = 0;
  #isClosed = false;

  constructor(directory: string, self: number, life: LifeName) {
    mkdirSync(directory, { recursive: true });
    removeOldest(directory);
    this.#self = self;
    this.#descriptor = openSync(join(directory, String(life.incarnation)), 'w');
    this.#lines.add(headLine(life));
    this.#timer = setInterval(() => this.flush(), flushEveryMs);
    this.#timer.unref();
  }

  /** Adds a frame. At least its first message is about to be delivered. */
  arrived(bundle: PeerBundle): void {
    if (!this.#isClosed) this.#arrived.arrived(bundle);
  }

  record({ events, effects, nowMs, wallMs, failure }: SteppedBatch): void {
    if (this.#isClosed) return;
    this.#checksum.add(effects);
    this.#lines.addBatch(this.#self, events, { nowMs, wallMs, checksum: this.#checksum.value, failure }, this.#arrived);
    if (this.#lines.sizeBytes >= flushAtBytes) this.flush();
  }

  flush(): void {
    if (this.#isClosed || this.#lines.sizeBytes === 0) return;
    const isFull = this.#sizeBytes > sizeBytesMax;
    if (isFull) this.#lines.add(fullLine);
    const frame = this.#lines.takeFrame();
    for (let at = 0; at < frame.length; ) at += writeSync(this.#descriptor, frame, at);
    this.#sizeBytes += frame.length;
    if (isFull) this.#close();
  }

  /** Closes the file after an orderly stop, when the last batch is recorded and its records are in the journal. */
  end(): void {
    this.#lines.add(endLine);
    this.flush();
    this.#close();
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    clearInterval(this.#timer);
    closeSync(this.#descriptor);
  }
}

/** Each incarnation is replayed from its own inputs and the journal, so removing the oldest files does not affect later ones. */
function removeOldest(directory: string): void {
  const newestFirst = readdirSync(directory).sort((one, other) => Number(other) - Number(one));
  let sizeBytes = 0;
  for (const name of newestFirst) {
    const path = join(directory, name);
    sizeBytes += statSync(path).size;
    if (sizeBytes > earlierBytesMax) rmSync(path);
  }
}
