import {
  compareOffsets,
  highestOffset,
  laterOffset,
  type Offset,
  type Op,
  offsetAfter,
  offsetOf,
  pollAnswer,
} from '#checker';
import { isObject } from '#foundation';
import type { Generator, GeneratorContext, Next } from '#interfaces';

export type FinalPollRules = Readonly<{
  /** After this time without a new message, a poll is marked `final`, and its answer counts. */
  patienceMs: number;
  /** Whether each node has to return every message and the committed offset. False: it is enough that any poll returned a message. */
  asksEachNode: boolean;
}>;

/** The highest offsets that were acknowledged or polled, and that were polled. */
type KnownLog = { end: Offset | null; polled: Offset | null; hasCommit: boolean };

/** The reading of one log through one node. `sinceNs`: when it last got further. */
type Visit = {
  readonly key: string;
  readonly node: string;
  f: 'poll' | 'committed';
  from: Offset;
  sinceNs: number;
  /** Whether a poll has returned nothing new since then. */
  isEmpty: boolean;
  dueNs: number;
};

const pauseMs = { min: 50, afterFailureMax: 500 } as const;

/**
 * Follows a history of logs. Where a final read has polled the start of a log through a node, it polls on to the end, and then reads the
 * committed offset. Each history gets its own `FinalPolls` with its first line.
 */
export function finalPolls(rules: FinalPollRules): Generator {
  return { next: () => ({ kind: 'done' }), update: (event) => new FinalPolls(rules).update(event) };
}

/** The first reading that the history has not finished, in words; null: there is none. */
export function unfinishedPolls(ops: readonly Op[], rules: FinalPollRules): string | null {
  const visit = ops.reduce((polls, op) => polls.update(op), new FinalPolls(rules)).unfinished;
  if (visit === undefined) return null;
  const { key, node, f, from } = visit;
  return f === 'poll'
    ? `The final polls of ${key} on ${node} did not get beyond offset ${from}, so its later messages were not checked there.`
    : `No final read of the committed offset of ${key} succeeded on ${node}.`;
}

/** It changes in place, because a long run has thousands of logs. So a line that it gets twice counts once. */
class FinalPolls implements Generator {
  readonly #rules: FinalPollRules;
  readonly #logs = new Map<string, KnownLog>();
  /** By node and key, the one that has waited longest first. */
  readonly #waiting = new Map<string, Visit>();
  readonly #running = new Map<Op['process'], Readonly<{ visit: Visit; isFinal: boolean }>>();
  #lastIndex = -1;

  constructor(rules: FinalPollRules) {
    this.#rules = rules;
  }

  get unfinished(): Visit | undefined {
    return [...this.#waiting.values()][0] ?? [...this.#running.values()][0]?.visit;
  }

  next({ nowNs, free, rng }: GeneratorContext): Next {
    if (this.#waiting.size === 0 && this.#running.size === 0) return { kind: 'done' };
    let untilNs: number | null = null;
    for (const { key, node, f, from, sinceNs, isEmpty, dueNs } of free.length === 0 ? [] : this.#waiting.values()) {
      untilNs = Math.min(untilNs ?? dueNs, dueNs);
      if (dueNs > nowNs) continue;
      const isFinal = isEmpty && nowNs - sinceNs >= this.#rules.patienceMs * 1e6;
      const value = f === 'poll' ? { from, ...(isFinal && { final: true }) } : null;
      return { kind: 'op', op: { f, key, node, value, process: rng.pick(free), atNs: nowNs }, generator: this };
    }
    return { kind: 'pending', untilNs, generator: this };
  }

  update(event: Op): this {
    const { index, process, type, f, node = '', value, timeNs } = event;
    if (index <= this.#lastIndex || process === 'nemesis') return this;
    this.#lastIndex = index;
    const key = String(event.key);
    if (type === 'invoke') {
      const visit = this.#waiting.get(`${node} ${key}`);
      if (visit === undefined) return this;
      this.#waiting.delete(`${node} ${key}`);
      this.#running.set(process, { visit, isFinal: isObject(value) && value['final'] === true });
      return this;
    }
    const log = this.#learn(key, event);
    const isStart = event.final === true && type === 'ok' && f === 'poll';
    const begun = { key, node, f: 'poll', from: 0, sinceNs: timeNs, isEmpty: false, dueNs: 0 } as const;
    const running = this.#running.get(process) ?? (isStart ? { visit: { ...begun }, isFinal: false } : undefined);
    this.#running.delete(process);
    if (running !== undefined && this.#goesOn(running.visit, event, log, running.isFinal))
      this.#waiting.set(`${node} ${key}`, running.visit);
    return this;
  }

  #learn(key: string, { f, type, value }: Op): KnownLog {
    const log = this.#logs.get(key) ?? { end: null, polled: null, hasCommit: false };
    this.#logs.set(key, log);
    if (type !== 'ok') return log;
    log.hasCommit ||= f === 'commit';
    const offset =
      f === 'send' ? offsetOf(value) : f === 'poll' ? highestOffset(pollAnswer(value)?.messages ?? []) : null;
    if (offset === null) return log;
    log.end = laterOffset(log.end, offset);
    if (f === 'poll') log.polled = laterOffset(log.polled, offset);
    return log;
  }

  /** Takes the answer to an operation of a visit. False: the visit is over. */
  #goesOn(visit: Visit, { type, value, timeNs }: Op, log: KnownLog, isFinal: boolean): boolean {
    const { patienceMs, asksEachNode } = this.#rules;
    const waitedMs = (timeNs - visit.sinceNs) / 1e6;
    const pause = (maxMs: number): true => {
      visit.dueNs = timeNs + Math.max(pauseMs.min, Math.min(waitedMs, maxMs)) * 1e6;
      return true;
    };
    if (type !== 'ok') return pause(pauseMs.afterFailureMax);
    const answer = visit.f === 'poll' ? pollAnswer(value) : null;
    if (answer === null) return false;
    const from = laterOffset(offsetAfter(answer), visit.from);
    const isStuck = compareOffsets(from, visit.from) === 0;
    if (isStuck && !visit.isEmpty) Object.assign(visit, { isEmpty: true, sinceNs: timeNs });
    if (!isStuck) Object.assign(visit, { from, isEmpty: false, sinceNs: timeNs });
    const isAtEnd = log.end === null || compareOffsets(from, log.end) > 0;
    if (!isAtEnd && !isStuck) return true;
    const isPolled = log.polled !== null && compareOffsets(log.polled, log.end ?? 0) >= 0;
    if (!isAtEnd && !isFinal && (asksEachNode || !isPolled)) return pause(patienceMs - (timeNs - visit.sinceNs) / 1e6);
    visit.f = 'committed';
    return asksEachNode && log.hasCommit;
  }
}
