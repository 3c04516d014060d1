import { type Call, seenCommand } from './calls.ts';
import { isAnswerOf } from './compare-answer.ts';
import type { Answered, NodeTraffic } from './seen-traffic.ts';

/** `ownNode`: the node that the history names. `recordedAnswer`: the result or the rejection that the history has. */
const flags = { anyNode: 1, ownNode: 2, anyAnswer: 4, recordedAnswer: 8 } as const;

/** Sums up what the nodes have seen of each operation. It keeps no command and no answer, because a long run has millions. */
export class SeenCommands {
  readonly #calls: ReadonlyMap<string, Call>;
  readonly #requests: (string | undefined)[];
  readonly #unexplained = new Map<string, string>();
  readonly #flags: Uint8Array;
  readonly #askedMs: Float64Array;
  readonly #answeredMs: Float64Array;
  readonly #recordedAnswerMs: Float64Array;

  /** `logged`: the values in the logs of the nodes. */
  constructor(calls: ReadonlyMap<string, Call>, nodes: readonly NodeTraffic[], logged: Iterable<string>) {
    const never = (): Float64Array => new Float64Array(calls.size).fill(Number.POSITIVE_INFINITY);
    this.#calls = calls;
    this.#requests = Array.from({ length: calls.size }, () => undefined);
    this.#flags = new Uint8Array(calls.size);
    this.#askedMs = never();
    this.#answeredMs = never();
    this.#recordedAnswerMs = never();
    for (const { node, lives } of nodes) {
      for (const { asked, answered } of lives) {
        for (const { value, atMs } of asked) this.#takeArrival(value, node, atMs);
        for (const answer of answered ?? []) this.#takeAnswer(answer);
      }
    }
    for (const value of logged) this.#take(value);
  }

  /** The requests of the commands that belong to no operation. */
  get unexplained(): readonly string[] {
    return [...this.#unexplained.values()];
  }

  /** Undefined: no node has seen it. */
  request({ place }: Call): string | undefined {
    return this.#requests[place];
  }

  /** Whether the operation has reached any node or its own, and whether a node has given any answer or the recorded one. */
  has({ place }: Call, flag: keyof typeof flags): boolean {
    return ((this.#flags[place] ?? 0) & flags[flag]) !== 0;
  }

  /** When it first reached a node. This time and the next two are infinite if that never happened. */
  askedMs({ place }: Call): number {
    return this.#askedMs[place] ?? Number.POSITIVE_INFINITY;
  }

  answeredMs({ place }: Call): number {
    return this.#answeredMs[place] ?? Number.POSITIVE_INFINITY;
  }

  recordedAnswerMs({ place }: Call): number {
    return this.#recordedAnswerMs[place] ?? Number.POSITIVE_INFINITY;
  }

  #takeArrival(value: string, node: string, atMs: number): void {
    const call = this.#take(value);
    if (call === undefined) return;
    this.#mark(call, 'anyNode');
    if (node === call.invoke.node) this.#mark(call, 'ownNode');
    this.#askedMs[call.place] = Math.min(this.askedMs(call), atMs);
  }

  #takeAnswer({ value, atMs, outcome }: Answered): void {
    const call = this.#take(value);
    if (call === undefined) return;
    this.#mark(call, 'anyAnswer');
    this.#answeredMs[call.place] = Math.min(this.answeredMs(call), atMs);
    const { end } = call;
    const isRecorded =
      end?.type === 'ok' ? isAnswerOf(call, outcome) : outcome.kind === 'rejected' && outcome.reason === end?.error;
    if (!isRecorded) return;
    this.#mark(call, 'recordedAnswer');
    this.#recordedAnswerMs[call.place] = Math.min(this.recordedAnswerMs(call), atMs);
  }

  #take(value: string): Call | undefined {
    const command = seenCommand(value);
    if (command === null) return undefined;
    const { name, request } = command;
    const call = this.#calls.get(name);
    if (call === undefined) this.#unexplained.set(name, joined(this.#unexplained.get(name), request));
    else this.#requests[call.place] = joined(this.request(call), request);
    return call;
  }

  #mark({ place }: Call, flag: keyof typeof flags): void {
    this.#flags[place] = (this.#flags[place] ?? 0) | flags[flag];
  }
}

function joined(known: string | undefined, request: string): string {
  if (known === undefined) return request;
  return known === request ? known : `${known} and ${request}`;
}
