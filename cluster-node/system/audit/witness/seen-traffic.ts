import type { CommandOutcome, NodeSettings } from '#cluster-node';
import type { QuorumSystem } from '#quorums';

/** A command that a client sent to a node. Times are milliseconds. */
export type Asked = Readonly<{ atMs: number; value: string }>;

/** The node's answer to a command. */
export type Answered = Asked & Readonly<{ outcome: CommandOutcome }>;

/** Times are grouped, because a node gets thousands of messages a second. */
export const slotMs = 100;

/** How many messages were to arrive over a link in one time slot, and how many of them were lost, late or repeated. */
export type SlotOfLink = readonly [slot: number, messages: number, suffered: number];

/** A node's observations, timed by a single clock. */
export type SeenTraffic = Readonly<{
  /** The incarnation, from 1; absent: this traffic covers all incarnations of the node. */
  incarnation?: number;
  /** The quorums that the node was started with; absent: they are in its log. */
  quorums?: QuorumSystem;
  /** The other options that affect its behaviour; absent: they are in its log. */
  settings?: NodeSettings;
  /** The commands and answers of a simulated node are read from its file at each iteration. */
  asked: Iterable<Asked>;
  /** Null: its answers were not recorded. */
  answered: Iterable<Answered> | null;
  /** The time slots in which messages of each other node arrived, from 0, ascending. */
  heard: ReadonlyMap<string, readonly number[]>;
  /** By sender, ascending; absent: the run was not simulated. */
  links?: ReadonlyMap<string, Iterable<SlotOfLink>>;
  /** The time slots in which the node handled an event. */
  active: readonly number[];
}>;

/**
 * A node's own observations of clients, other nodes and its own work. The harness does not write them. `clock`: the times
 * are those of the run, or of the clock of each process. `isWhole`: nothing was lost when a process was killed.
 * `hasAllLives`: at most the last moments of each process were lost.
 */
export type NodeTraffic = Readonly<{
  node: string;
  clock: 'run' | 'process';
  isWhole: boolean;
  hasAllLives: boolean;
  lives: readonly SeenTraffic[];
}>;

/** Collects traffic in the order of time. */
export class TrafficCollector {
  readonly #asked: Asked[] = [];
  readonly #answered: Answered[] = [];
  readonly #heard = new Map<string, number[]>();
  readonly #links = new Map<string, [slot: number, messages: number, suffered: number][]>();
  readonly #active: number[] = [];

  asked(atMs: number, value: string): void {
    this.#asked.push({ atMs, value });
  }

  answered(atMs: number, value: string, outcome: CommandOutcome): void {
    this.#answered.push({ atMs, value, outcome });
  }

  heard(atMs: number, from: string): void {
    const slots = this.#heard.get(from);
    if (slots === undefined) this.#heard.set(from, [Math.floor(atMs / slotMs)]);
    else addSlot(slots, atMs);
  }

  /** Records a message from `from` that was due at `atMs`. */
  underWay(atMs: number, from: string, hasSuffered: boolean): void {
    const slots = this.#links.get(from) ?? [];
    this.#links.set(from, slots);
    const slot = Math.floor(atMs / slotMs);
    const last = slots.at(-1);
    if (last?.[0] === slot) {
      last[1] += 1;
      if (hasSuffered) last[2] += 1;
    } else {
      slots.push([slot, 1, hasSuffered ? 1 : 0]);
    }
  }

  active(atMs: number): void {
    addSlot(this.#active, atMs);
  }

  traffic({ hasAnswers }: Readonly<{ hasAnswers: boolean }>): SeenTraffic {
    return {
      asked: this.#asked,
      answered: hasAnswers ? this.#answered : null,
      heard: this.#heard,
      ...(this.#links.size > 0 && { links: this.#links }),
      active: this.#active,
    };
  }
}

function addSlot(slots: number[], atMs: number): void {
  const slot = Math.floor(atMs / slotMs);
  if (slots.at(-1) !== slot) slots.push(slot);
}
