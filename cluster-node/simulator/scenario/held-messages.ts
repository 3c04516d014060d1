import type { Effect, JournalRecord, Message, ReplicaEvent } from '#cluster-node';
import type { MessageFate } from '../cluster/sim-network.ts';
import type { MessageRule, ReceiverEvent } from './sim-scenario.ts';

type HoldBack = Extract<MessageRule['action'], { kind: 'hold-back' }>;

/** An instance, a read or a confirmation; null: all instances, or several. */
type Subject = number | string | null;

type Held = Readonly<{ until: ReceiverEvent; round: number; subject: Subject; deliver: () => void }>;

const stepsOfOwner = 4;
const requests: ReadonlySet<string> = new Set(['phase1a-instance', 'phase2a', 'any', 'confirm', 'read-request']);

/** Holds messages back until their receiver is in a later round, or has restarted. */
export class HeldMessages {
  /** By receiver. */
  readonly #held: Held[][];
  /** The highest round in which each node has taken part. It is the round of a message that names none. */
  readonly #rounds: number[];
  readonly #onRelease: (until: ReceiverEvent) => void;
  #isHealed = false;

  /** `onRelease` is called for each message that is released before healing. */
  constructor(nodes: number, onRelease: (until: ReceiverEvent) => void) {
    this.#held = Array.from({ length: nodes }, () => []);
    this.#rounds = this.#held.map(() => 0);
    this.#onRelease = onRelease;
  }

  /** The fate of `message` under this action. Null after healing. */
  fateOf(to: number, message: Message, { until, afterMs, copy }: HoldBack): MessageFate | null {
    if (this.#isHealed) return null;
    const round = 'round' in message ? message.round : (this.#rounds[to] ?? 0);
    const subject = subjectOf(message);
    return {
      kind: 'keep',
      isCopy: copy,
      keep: (deliver) => this.#held[to]?.push({ until, round, subject, deliver: () => deliver(afterMs) }),
    };
  }

  /** Releases the messages that a step of `node` makes outdated. */
  onStepped(node: number, input: ReplicaEvent, effects: readonly Effect[]): void {
    if (this.#isHealed) return;
    if (input.kind === 'start') this.#release(node, ({ until }) => until === 'restart');
    for (const effect of effects) {
      const act = actOf(effect);
      if (act === null) continue;
      const round = 'round' in act ? act.round : null;
      this.#rounds[node] = Math.max(round ?? 0, this.#rounds[node] ?? 0);
      if (this.#held[node]?.length === 0) continue;
      const subject = subjectOf(act);
      this.#release(node, (held) => isOutdated(held, round, subject));
    }
  }

  /** Delivers the remaining messages, and holds no more. */
  heal(): void {
    this.#isHealed = true;
    for (const held of this.#held) for (const { deliver } of held.splice(0)) deliver();
  }

  #release(node: number, isDue: (held: Held) => boolean): void {
    const all = this.#held[node] ?? [];
    if (!all.some(isDue)) return;
    this.#held[node] = all.filter((held) => !isDue(held));
    for (const { until, deliver } of all.filter(isDue)) {
      this.#onRelease(until);
      deliver();
    }
  }
}

/** The record or request in `effect`, if it shows what its node works on. */
function actOf(effect: Effect): JournalRecord | Message | null {
  if (effect.kind === 'persist') return effect.record;
  return effect.kind === 'send' && requests.has(effect.message.kind) ? effect.message : null;
}

function subjectOf(act: JournalRecord | Message): Subject {
  if ('id' in act) return `read ${act.id}`;
  if ('sequence' in act) return `confirmation ${act.sequence}`;
  return 'instance' in act ? act.instance : null;
}

/** The receiver works on `subject` in `round`. Reads have no round. */
function isOutdated(held: Held, round: number | null, subject: Subject): boolean {
  if (held.until === 'restart') return false;
  if (round === null) return subject === held.subject;
  if (held.subject !== null && subject !== null && held.subject !== subject) return false;
  if (held.until === 'later-round') return round > held.round;
  return subject !== null && round - (round % stepsOfOwner) > held.round;
}
