import type { NodeSet } from '#quorums';
import { broadcastExcept } from './broadcast.ts';
import { byFirst } from './by-first.ts';
import type { Learner } from './learner.ts';
import type { Round } from './round.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';
import { noOp, type Value } from './value.ts';

/** A 2a with a value, while its instance is undecided. */
type Proposal = { readonly round: Round; readonly value: Value; sentAtMs: number };

/** The 2a messages with a value that a coordinator has sent. Each is kept until its instance is decided. protocol.md 4.2. */
export class OpenProposals {
  readonly #nodes: number;
  readonly #learner: Learner;
  readonly #rules: Rules;
  readonly #byInstance = new Map<number, Proposal>();
  readonly #values = new Set<Value>();

  constructor(nodes: number, rules: Rules, learner: Learner) {
    this.#nodes = nodes;
    this.#rules = rules;
    this.#learner = learner;
  }

  get isEmpty(): boolean {
    return this.#byInstance.size === 0;
  }

  /** The complete state, for comparison. */
  describe(): unknown {
    return [[...this.#byInstance].sort(byFirst), [...this.#values].sort()];
  }

  isIn(instance: number): boolean {
    return this.#byInstance.has(instance);
  }

  holds(value: Value): boolean {
    return this.#values.has(value);
  }

  /** Asks all acceptors to vote for `value`, and to send their votes to `homes` too. */
  send(instance: number, round: Round, value: Value, step: Step, homes: NodeSet = 0): void {
    this.#byInstance.set(instance, { round, value, sentAtMs: step.nowMs });
    if (value !== noOp) this.#values.add(value);
    this.#learner.see(instance);
    const phase2a = { kind: 'phase2a', round, instance, value } as const;
    this.#rules.askForVotes(homes === 0 ? phase2a : { ...phase2a, homes }, this.#nodes, step);
  }

  /** Forgets a decided instance. */
  settle(instance: number): void {
    const mine = this.#byInstance.get(instance);
    if (mine === undefined) return;
    this.#byInstance.delete(instance);
    this.#values.delete(mine.value);
  }

  /** Repeats overdue requests to the acceptors that have not voted. */
  resend(step: Step): void {
    for (const [instance, mine] of this.#byInstance) {
      if (step.nowMs - mine.sentAtMs < step.pace.resendMs) continue;
      mine.sentAtMs = step.nowMs;
      const { round, value } = mine;
      const tally = this.#learner.talliesOf(instance).find((one) => one.round === round && one.value === value);
      broadcastExcept(tally?.voters ?? 0, this.#nodes, { kind: 'phase2a', round, instance, value }, step);
    }
  }

  clear(): void {
    this.#byInstance.clear();
    this.#values.clear();
  }
}
