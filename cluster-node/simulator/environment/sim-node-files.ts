import { dirname, join } from 'node:path';
import { Archive, type TraceLine } from '#cluster-node';
import { trafficFile, trafficHead } from '#cluster-node/system';
import { makeFolder } from '#foundation';
import { storeText } from '#harness/stored';
import type { CollectedNode } from '#interfaces';
import { GrowingFile } from './growing-file.ts';

/** The files of one simulated node. They are written during the run, so that its memory does not grow. */
export class SimNodeFiles {
  readonly traffic: GrowingFile;
  readonly #trace: GrowingFile;
  readonly #paths: Readonly<{ node: string; journal: string; trace: string }>;

  constructor(runDirectory: string, node: string) {
    const directory = join(runDirectory, 'nodes', node);
    this.#paths = { node, journal: join(directory, 'data', 'journal'), trace: join(directory, 'trace.jsonl') };
    this.#trace = new GrowingFile(this.#paths.trace);
    this.traffic = new GrowingFile(join(directory, trafficFile));
    this.traffic.append(`${trafficHead}\n`);
  }

  trace(line: TraceLine): void {
    this.#trace.append(`${JSON.stringify(line)}\n`);
  }

  /** Keeps the frames that a snapshot replaces, as a real node does. */
  archive(firstFrame: number, bytes: Buffer): void {
    const { journal } = this.#paths;
    makeFolder(dirname(journal));
    new Archive(journal).write(firstFrame, bytes);
  }

  /** Writes all that is still in memory. `content`: the journal of the node. */
  collect(content: Buffer): CollectedNode {
    const { journal } = this.#paths;
    makeFolder(dirname(journal));
    storeText(journal, content);
    this.traffic.finish();
    this.#trace.finish();
    return { ...this.#paths, log: null };
  }
}
