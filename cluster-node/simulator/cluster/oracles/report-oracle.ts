import { type Message, roundWords } from '#cluster-node';
import type { DurableMemory } from './durable-memory.ts';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

type Phase1b = Extract<Message, { kind: 'phase1b' }>;
type Vote = Readonly<{ round: number; value: string }>;

/** A report of which some parts have arrived. */
type Arriving = { readonly round: number; readonly missing: Set<number>; readonly votes: Map<number, Vote> };

/**
 * Compares each phase-1 report, as its coordinator receives it, with the disk of its sender. So a wrong report is blamed on
 * the acceptor that made it, and not on the coordinator that trusts it. protocol.md 4.2.
 */
export class ReportOracle {
  readonly #names: readonly string[];
  readonly #memories: readonly DurableMemory[];
  /** Reports in several parts, by coordinator and sender. */
  readonly #arriving = new Map<number, Arriving>();

  /** `names` and `memories` are indexed by node. */
  constructor(names: readonly string[], memories: readonly DurableMemory[]) {
    this.#names = names;
    this.#memories = memories;
  }

  /** Checks a message that `node` receives. @throws OracleViolation */
  onReceived(node: number, from: number, message: Message): void {
    const { kind } = message;
    if (kind === 'phase1b') this.#onReport(node, from, message);
    else if (kind === 'phase1b-instance') this.#judge(from, message.round, message.instance, message.vote ?? undefined);
  }

  #onReport(node: number, from: number, message: Phase1b): void {
    const votes = this.#completedBy(node, from, message);
    const memory = this.#memories[from];
    if (votes === null || memory === undefined) return;
    // votes in instances that all nodes have on disk are not needed, and their acceptors may have forgotten them
    const settled = Math.min(...this.#memories.map(({ recordedThrough }) => recordedThrough));
    for (let instance = Math.max(message.from, settled + 1); instance <= memory.highestVoted; instance += 1)
      this.#judge(from, message.round, instance, votes.get(instance));
    for (const [instance, vote] of votes)
      if (instance > memory.highestVoted) this.#judge(from, message.round, instance, vote);
  }

  /** The votes of a report; null while parts are missing. */
  #completedBy(node: number, from: number, { round, part, parts, votes }: Phase1b): ReadonlyMap<number, Vote> | null {
    const place = node * this.#names.length + from;
    let arriving = this.#arriving.get(place);
    if (arriving?.round !== round || arriving.missing.size === 0) {
      arriving = { round, missing: new Set(Array.from({ length: parts }, (_, index) => index)), votes: new Map() };
      this.#arriving.set(place, arriving);
    }
    for (const [instance, voted, value] of votes) arriving.votes.set(instance, { round: voted, value });
    arriving.missing.delete(part);
    return arriving.missing.size === 0 ? arriving.votes : null;
  }

  /** A repeated report may name a vote in `round` or above, which came after the promise. */
  #judge(from: number, round: number, instance: number, reported: Vote | undefined): void {
    const memory = this.#memories[from];
    if (memory === undefined || memory.isForgotten(instance)) return;
    let isOnDisk = reported === undefined;
    let latest: Vote | undefined;
    for (const vote of memory.votesIn(instance)) {
      if (vote.round === reported?.round && vote.value === reported.value) isOnDisk = true;
      if (vote.round < round && vote.round > (latest?.round ?? 0)) latest = vote;
    }
    if (isOnDisk && (latest?.round ?? 0) <= (reported?.round ?? 0)) return;
    throw new OracleViolation(
      'report',
      `reports ${this.#words(reported)} for instance ${instance} to ${roundWords(round, this.#names)}, but has ${this.#words(latest)} on its disk`,
      this.#names[from] ?? String(from),
    );
  }

  #words(vote: Vote | undefined): string {
    return vote === undefined
      ? 'no vote'
      : `a vote for ${valueText(vote.value)} in ${roundWords(vote.round, this.#names)}`;
  }
}
