import { appendFileSync, fstatSync, openSync, readSync, writeFileSync } from 'node:fs';
import { cutLog, endOutsideSecrets, hiddenLog, hiddenSecrets, type Secrets, storeFull } from '#foundation';
import { callNumber, syscall } from '#simulator/tracer';
import { FALLOC_FL_KEEP_SIZE, FALLOC_FL_PUNCH_HOLE } from '#simulator/tracer/constants';
import { Timer } from '../clock/agenda.ts';
import { MS } from '../linux.ts';
import { nodePlaces, places } from '../places.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Host } from './host.ts';

/** Lines that are written within this time get the time of the first. */
const gatherNs = 2 * MS;
/** The controller hears of this much of each copy, so that its pipe never fills. */
const announced = { lines: 4, length: 300 } as const;
const standardError = 2;
/** About so much output stays in memory. */
const chunkBytes = 4 * 2 ** 20;
const fallocate = callNumber('fallocate');

/** The output of a host's programs. They write to a file in memory, from which it is copied to the log without secrets, up to its limit. */
export class HostLog {
  /** The standard output and error of the programs. */
  readonly descriptor: number;
  readonly #host: Host;
  readonly #file: Readonly<{ dev: number; ino: number }>;
  readonly #timer = new Timer(() => this.#copy(false));
  #marks: [number, number][] = [];
  #readBytes = 0;
  #freedBytes = 0;
  #logBytes = 0;
  #isCut = false;
  #writtenAtNs = 0;

  constructor(host: Host) {
    this.#host = host;
    this.descriptor = openSync(`${nodePlaces(host.name).own}/output`, 'a+');
    this.#file = fstatSync(this.descriptor);
  }

  isOutput({ device, inode }: Descriptor): boolean {
    return inode === this.#file.ino && device === this.#file.dev;
  }

  /** Call it for each write to a file. */
  noteWrite(file: Descriptor): void {
    if (!this.isOutput(file)) return;
    if (file.size - this.#readBytes > chunkBytes) this.#copy(false);
    if (this.#timer.isSet) return;
    const { agenda } = this.#host.world;
    this.#writtenAtNs = agenda.nowNs;
    agenda.set(this.#timer, agenda.nowNs + gatherNs);
  }

  save(): void {
    this.#copy(this.#host.processes.size === 0);
  }

  /** Also returns the sizes of the log with their times, since the last call of this method. */
  saveTimed(): readonly (readonly [number, number])[] {
    this.save();
    return this.#marks.splice(0);
  }

  #copy(isComplete: boolean): void {
    const { size } = fstatSync(this.descriptor);
    const { secrets } = this.#host.world.request;
    const hasSecrets = Object.keys(secrets).length > 0;
    for (let isLast = false; !isLast && !this.#isCut; ) {
      let bytes = Buffer.alloc(Math.max(0, Math.min(chunkBytes, size - this.#readBytes)));
      readSync(this.descriptor, bytes, 0, bytes.length, this.#readBytes);
      isLast = this.#readBytes + bytes.length >= size;
      // The rest of a secret may follow.
      if (hasSecrets && !(isLast && isComplete))
        bytes = bytes.subarray(
          0,
          bytes.lastIndexOf('\n') + 1 || (isLast ? 0 : endOutsideSecrets(bytes.toString('latin1'), secrets)),
        );
      this.#readBytes += bytes.length;
      this.#append(hasSecrets ? Buffer.from(this.#hidden(bytes.toString(), secrets)) : bytes, bytes);
    }
    if (this.#isCut) this.#readBytes = size;
    if (this.#readBytes - this.#freedBytes < chunkBytes) return;
    syscall(fallocate, this.descriptor, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, this.#readBytes);
    this.#freedBytes = this.#readBytes;
  }

  #hidden(text: string, secrets: Secrets): string {
    const { name, isNode } = this.#host;
    return isNode ? hiddenLog(text, secrets, nodePlaces(name).log) : hiddenSecrets(text, secrets);
  }

  #append(shown: Buffer, written: Buffer): void {
    const { name, isNode, clock, world } = this.#host;
    const { log } = nodePlaces(name);
    const { logBytes: limitBytes = Number.POSITIVE_INFINITY, leaderLog } = world.request;
    // On a full disk, the controller may die with a stack trace that helps nobody.
    if (!isNode)
      return shown.length > 0 && storeFull(places.run) === null ? writeFileSync(standardError, shown) : undefined;
    appendFileSync(log, shown);
    this.#isCut = this.#logBytes + shown.length > limitBytes;
    this.#logBytes = this.#isCut ? cutLog(log, limitBytes) : this.#logBytes + shown.length;
    if (leaderLog !== undefined && written.includes(leaderLog)) this.#host.announce('leader-line');
    const lines = world.control.wanted.has('log-line') ? shown.toString().split('\n', announced.lines) : [];
    for (const line of lines.filter((text) => text !== '')) {
      world.control.send({ kind: 'log-line', node: name, line: line.slice(0, announced.length) });
    }
    if (shown.length > 0)
      this.#marks.push([this.#logBytes, clock.epochSeconds * 1000 + Math.floor(this.#writtenAtNs / MS)]);
  }
}
