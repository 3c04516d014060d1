import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  type DecodedInputs,
  decodeInputs,
  inputsDirectory,
  type JournalFrame,
  journalFrames,
  type NodeOptions,
  parseNodeOptions,
  type ReplayedBatch,
  replayLife,
} from '#cluster-node';
import type { System } from '#interfaces';
import { type PaxosSettings, paxosSystem } from './paxos-system.ts';

/** The journal of a real node, from which each of its incarnations is replayed. */
export class RecordedNode {
  readonly #journal: string;
  readonly #options: NodeOptions;
  readonly #frames: readonly JournalFrame[];
  readonly #starts: readonly number[];

  /** @throws JournalDamage */
  constructor(node: string, journal: string, plan: PaxosSettings) {
    this.#journal = journal;
    this.#options = recordedOptions(plan, node);
    this.#frames = journalFrames(readFileSync(journal));
    this.#starts = this.#frames.flatMap(({ records }, index) => (records[0]?.kind === 'start' ? [index] : []));
  }

  /** The number of times the node started. */
  get lives(): number {
    return this.#starts.length;
  }

  /** The node's inputs in one incarnation, counted from 1; null if they were not recorded. @throws InputsDamage */
  inputsOf(incarnation: number): DecodedInputs | null {
    const file = join(dirname(this.#journal), inputsDirectory, String(incarnation));
    return existsSync(file) ? decodeInputs(readFileSync(file)) : null;
  }

  /** Replays one incarnation with the node's original rules, even if they were broken. */
  replay(inputs: DecodedInputs): Generator<ReplayedBatch> {
    const start = this.#starts[inputs.incarnation - 1] ?? 0;
    const records = this.#frames.slice(0, start).flatMap((frame) => frame.records);
    return replayLife({ options: this.#options, records, frames: start, inputs });
  }
}

/** The options of a node without its addresses, which do not affect its behaviour. */
export function recordedOptions(plan: PaxosSettings, node: string): NodeOptions {
  return optionsOf(paxosSystem(plan), node);
}

/** The options that the command of `node` has, without real paths and addresses. */
export function optionsOf({ process, nodes }: System, node: string): NodeOptions {
  const nowhere = { host: '127.0.0.1', port: 1 };
  const command = process?.command({
    node,
    installation: { node: 'node', sources: '.' },
    directory: '.',
    dataDirectory: '.',
    logFile: '',
    isFirst: true,
    listen: nowhere,
    peers: Object.fromEntries(nodes.filter((peer) => peer !== node).map((peer) => [peer, nowhere])),
  });
  return parseNodeOptions(command?.args.slice(1) ?? []);
}
