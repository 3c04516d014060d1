import { nodeNames } from '#quorums';
import type { MessagePattern, MessageRule, SimFault, SimOperation, SimScenario } from '../scenario/index.ts';
import { StoryError } from './story-error.ts';

/** The cluster of a story. */
export type StorySetting = Readonly<{ oracles: 'on' | 'off' }> &
  Pick<SimScenario, 'system' | 'reads' | 'onBrokenPick' | 'roundsBy' | 'mutant'>;

/** Start and duration, in milliseconds. */
export type Span = Readonly<{ atMs: number; forMs: number }>;

/** Something that lasts until a command ends it by `name`. `untilMs` is null until then. */
type Lasting<T> = T & { readonly name: string; readonly fromMs: number; untilMs: number | null };
type LastingFault = Lasting<Readonly<{ fault: (span: Span) => SimFault }>>;
type LastingRule = Lasting<Readonly<{ match: MessagePattern; action: (untilMs: number) => MessageRule['action'] }>>;

/** Delay of every message and every sync. A constant delay makes the order of events obvious. */
const delayMs = 1;
/** Time for the cluster to recover after the end. */
const settleMs = 10_000;

/**
 * Builds the scenario of a story, command by command. A fault or rule that a later command can end has a name. Without
 * such a command it lasts until the end of the story.
 */
export class StoryPlan {
  readonly nodes: readonly string[];
  /** Whether oracles check the run, or only the checkers of the client history. */
  readonly oracles: 'on' | 'off';
  readonly #setting: Omit<StorySetting, 'oracles'>;
  readonly #operations: SimOperation[] = [];
  readonly #faults: LastingFault[] = [];
  readonly #rules: LastingRule[] = [];
  /** Index of the last operation of each client. */
  readonly #lastOf = new Map<number, number>();
  #nowMs = 0;

  constructor({ oracles, ...setting }: StorySetting) {
    this.oracles = oracles;
    this.#setting = setting;
    this.nodes = nodeNames(setting.system);
  }

  /** The time of the next command. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /** Delays the next command by `ms`. */
  wait(ms: number): void {
    this.#nowMs += ms;
  }

  /** Adds a client operation. */
  operation(operation: Omit<SimOperation, 'atMs'>): void {
    this.#lastOf.set(operation.client, this.#operations.length);
    this.#operations.push({ ...operation, atMs: this.#nowMs });
  }

  /**
   * The client retries its last operation at `node`, with the same number. @throws StoryError if it has none, or has
   * retried it already
   */
  retries(client: number, node: string): void {
    const place = this.#lastOf.get(client);
    const last = place === undefined ? undefined : this.#operations[place];
    if (place === undefined || last === undefined) throw new StoryError(`c${client} has sent nothing yet`);
    if (last.retry !== undefined) throw new StoryError(`c${client} can ask again only once`);
    this.#operations[place] = { ...last, retry: { afterMs: this.#nowMs - last.atMs, node } };
  }

  /** Adds a fault that happens now and needs no end. */
  once(fault: (atMs: number) => SimFault): void {
    this.begins('', ({ atMs }) => fault(atMs));
  }

  /** Starts a fault that lasts until a command ends `name`. */
  begins(name: string, fault: LastingFault['fault']): void {
    this.#faults.push({ name, fault, fromMs: this.#nowMs, untilMs: null });
  }

  /** Starts a rule for messages that lasts until a command ends `name`. `action` receives the time of that end. */
  rules(name: string, patterns: readonly MessagePattern[], action: LastingRule['action']): void {
    for (const match of patterns) this.#rules.push({ name, match, action, fromMs: this.#nowMs, untilMs: null });
  }

  /** Ends the faults and rules with this name. @throws StoryError if there are none */
  ends(name: string): void {
    const lasting = [...this.#faults, ...this.#rules].filter((one) => one.name === name && one.untilMs === null);
    if (lasting.length === 0) throw new StoryError(`nothing to end: ${name}`);
    for (const one of lasting) one.untilMs = this.#nowMs;
  }

  /** The scenario so far. Everything is healed at the current time. */
  scenario(because: string): SimScenario {
    const endMs = this.#nowMs;
    return {
      version: 2,
      because,
      seed: 1,
      ...this.#setting,
      network: { delayMinMs: delayMs, delayMaxMs: delayMs, straggling: 0, lost: 0, duplicated: 0 },
      disk: { syncMinMs: delayMs, syncMaxMs: delayMs },
      clockRates: {},
      operations: this.#operations,
      faults: this.#faults.map(({ fault, fromMs, untilMs }) =>
        fault({ atMs: fromMs, forMs: (untilMs ?? endMs) - fromMs }),
      ),
      // The first matching rule decides, so the latest comes first.
      messages: this.#rules.toReversed().map(({ match, action, fromMs, untilMs }) => ({
        match: { ...match, fromMs, untilMs: untilMs ?? endMs },
        action: action(untilMs ?? endMs),
      })),
      healAtMs: endMs,
      settleMs,
      lostForGood: [],
    };
  }
}
