import { appendFileSync, fstatSync, openSync, readSync, writeFileSync } from 'node:fs';
import { hiddenSecrets } from '#foundation';
import { Timer } from '../clock/agenda.ts';
import { MS } from '../linux.ts';
import { nodePlaces } from '../places.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Host } from './host.ts';

/** Lines that are written within this time get the time of the first. */
const gatherNs = 2 * MS;
/** The controller hears of this much of each copy, so that its pipe never fills. */
const announced = { lines: 4, length: 300 } as const;
const standardError = 2;

/** The output of a host's programs. They write to a file in memory, from which it is copied to the log without secrets. */
export class HostLog {
  /** The standard output and error of the programs. */
  readonly descriptor: number;
  readonly #host: Host;
  readonly #file: Readonly<{ dev: number; ino: number }>;
  readonly #timer = new Timer(() => this.#copy(false));
  #marks: [number, number][] = [];
  #readBytes = 0;
  #logBytes = 0;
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
    if (this.#timer.isSet || !this.isOutput(file)) return;
    const { agenda } = this.#host.world;
    this.#writtenAtNs = agenda.nowNs;
    agenda.set(this.#timer, agenda.nowNs + gatherNs);
  }

  /** Returns the sizes of the log with their times, since the last call. */
  save(): readonly (readonly [number, number])[] {
    this.#copy(this.#host.processes.size === 0);
    return this.#marks.splice(0);
  }

  #copy(isComplete: boolean): void {
    const { name, isNode, clock, world } = this.#host;
    const { secrets } = world.request;
    let bytes = Buffer.alloc(Math.max(0, fstatSync(this.descriptor).size - this.#readBytes));
    readSync(this.descriptor, bytes, 0, bytes.length, this.#readBytes);
    const hasSecrets = Object.keys(secrets).length > 0;
    if (hasSecrets && !isComplete) bytes = bytes.subarray(0, bytes.lastIndexOf('\n') + 1); // the rest of a secret may follow
    this.#readBytes += bytes.length;
    const shown = hasSecrets ? Buffer.from(hiddenSecrets(bytes.toString(), secrets)) : bytes;
    if (!isNode) return writeFileSync(standardError, shown);
    appendFileSync(nodePlaces(name).log, shown);
    this.#logBytes += shown.length;
    const lines = world.control.wanted.has('log-line') ? shown.toString().split('\n', announced.lines) : [];
    for (const line of lines.filter((text) => text !== '')) {
      world.control.send({ kind: 'log-line', node: name, line: line.slice(0, announced.length) });
    }
    if (shown.length > 0)
      this.#marks.push([this.#logBytes, clock.epochSeconds * 1000 + Math.floor(this.#writtenAtNs / MS)]);
  }
}
