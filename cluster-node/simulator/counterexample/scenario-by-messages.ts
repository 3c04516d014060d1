import type { Contender, QuorumSystem } from '#quorums';
import type { MessageRule, SimFault, SimOperation, SimScenario } from '../scenario/index.ts';

/** Time between two steps: enough to deliver, handle and write all released messages. */
const stepMs = 10;
const settleMs = 100;

/** Both clients try to be the first to set this register, and only one may succeed. */
const contestedKey = 'contested';
/** Among values with equally many votes a coordinator picks the smallest, which must be that of y. */
const clients: Readonly<Record<Contender, number>> = { y: 1, x: 2 };

/**
 * Messages of one kind between nodes. `coordinator`: the owner of their round (null: any). `contender`: the value of their
 * command (null: any).
 */
export type ReleasedMessages = Readonly<{
  kind: string;
  from: readonly string[];
  to: readonly string[];
  coordinator: string | null;
  contender: Contender | null;
}>;

/** Builds a scenario step by step. A message arrives only if a step releases it. All others are lost. */
export class ScenarioByMessages {
  readonly #operations: SimOperation[] = [];
  readonly #faults: SimFault[] = [];
  readonly #messages: MessageRule[] = [];
  #atMs = stepMs;

  beginRound(node: string, roundKind: 'classic' | 'fast'): void {
    this.#faults.push({ atMs: this.#nextMs(), kind: 'begin-round', node, roundKind });
  }

  /** A client sends the command of `contender` to `node`. */
  ask(contender: Contender, node: string): void {
    const operation = { f: 'cas', key: contestedKey, value: [null, contender] } as const;
    this.#operations.push({ atMs: this.#nextMs(), client: clients[contender], node, ...operation });
  }

  release({ kind, from, to, coordinator, contender }: ReleasedMessages): void {
    const untilMs = this.#nextMs();
    const about = {
      ...(coordinator === null ? {} : { round: { owner: coordinator } }),
      ...(contender === null ? {} : { writes: contender }),
    };
    for (const sender of from) {
      for (const receiver of to) {
        if (sender === receiver) continue;
        const match = { kind, from: sender, to: receiver, ...about };
        this.#messages.push({ match, action: { kind: 'hold', untilMs } });
      }
    }
  }

  build(given: Readonly<{ system: QuorumSystem; onBrokenPick: 'stop' | 'choose'; because: string }>): SimScenario {
    const endMs = this.#atMs + 2 * stepMs;
    return {
      version: 2,
      because: given.because,
      seed: 1,
      system: given.system,
      reads: 'log',
      onBrokenPick: given.onBrokenPick,
      roundsBy: 'request',
      mutant: null,
      network: { delayMinMs: 1, delayMaxMs: 1, straggling: 0, lost: 0, duplicated: 0 },
      disk: { syncMinMs: 1, syncMaxMs: 1 },
      clockRates: {},
      operations: this.#operations,
      faults: this.#faults,
      messages: [...this.#messages, { match: { untilMs: endMs }, action: { kind: 'drop' } }],
      healAtMs: endMs,
      settleMs,
      lostForGood: [],
    };
  }

  #nextMs(): number {
    const atMs = this.#atMs;
    this.#atMs += stepMs;
    return atMs;
  }
}
