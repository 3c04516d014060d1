import { readlinkSync } from 'node:fs';
import type { Host } from '../machine/host.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { OffDiskFile } from '../protocol.ts';

/** A power failure does empty /dev/shm. The others are derived from programs, or are reports for Ballotproof. */
const withoutState = /^\/dev\/shm\/|^\/memfd:|\/__pycache__\/|\/nodes\/[^/]+\/assertions\//;

/**
 * Finds out whether the state of a node is on its disk, where faults can hit it. A file elsewhere has state if the node writes it while it
 * serves, and reads it after a restart or syncs it in a volume. So logs do not count, and neither do the files that a start writes.
 */
export class FileUses {
  /** Whether it has accepted a connection since its start. */
  isServing = false;
  isDiskUsed = false;
  readonly #host: Host;
  /** For each file outside the disk, the first start that wrote it. */
  readonly #written = new Map<string, number>();
  #first: OffDiskFile | null = null;

  constructor(host: Host) {
    this.#host = host;
  }

  /** A file with state, or else any that it has written in a volume. */
  get offDisk(): readonly OffDiskFile[] {
    return this.#first === null ? [] : [this.#first];
  }

  /** `isMapped`: the program may write at any later time. */
  noteWrite(file: Descriptor, isMapped: boolean = false): void {
    const { disk, log, starts } = this.#host;
    if (file.device === disk?.device) this.isDiskUsed = true;
    else if (disk !== null && (this.isServing || isMapped) && !log.isOutput(file) && !this.#written.has(keyOf(file))) {
      this.#written.set(keyOf(file), starts);
      const found = this.#first === null ? this.#described(file, false) : null;
      if (found !== null && found.volume !== null) this.#first = found;
    }
  }

  noteRead(file: Descriptor): void {
    const { starts } = this.#host;
    if (this.#first?.isState === true || (this.#written.get(keyOf(file)) ?? starts) === starts) return;
    this.#first = this.#described(file, true) ?? this.#first;
  }

  noteSync(file: Descriptor): void {
    if (this.#first?.isState !== false || !this.#written.has(keyOf(file))) return;
    const found = this.#described(file, true);
    if (found !== null && found.volume !== null) this.#first = found;
  }

  #described({ copy }: Descriptor, isState: boolean): OffDiskFile | null {
    const { name, root } = this.#host;
    const path = readlinkSync(`/proc/self/fd/${copy}`);
    return withoutState.test(path) ? null : { node: name, path, volume: root.volumeOf(path), isState };
  }
}

function keyOf({ device, inode }: Descriptor): string {
  return `${device} ${inode}`;
}
