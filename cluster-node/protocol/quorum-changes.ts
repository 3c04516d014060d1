import {
  examineQuorums,
  nodeNames,
  parseQuorumSystem,
  QuorumSettingError,
  type QuorumSystem,
  quorumFamily,
  systemJson,
  systemText,
} from '#quorums';
import type { ReplicaConfiguration } from './configuration.ts';
import type { Learner } from './learner.ts';
import type { Snapshot } from './records.ts';
import { settingsMax } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { CommandOutcome } from './state-machine.ts';
import type { Step } from './step.ts';
import { asValue, noOp, type Value } from './value.ts';

/**
 * A request to change the quorums, as a command in the log. `id` distinguishes it from later requests for the same quorums.
 * `number`: the number of the new setting.
 */
export type QuorumChange = Readonly<{ id: string; number: number; system: QuorumSystem }>;

/** The node does nothing else while it examines quorums. Only long lists of explicit quorums need more than this. */
const examinedMax = 100_000;

/** The commands about quorums begin like a JSON object, commands of clients like an array. */
export function isQuorumCommand(value: string): boolean {
  return value.startsWith('{');
}

export function changeCommand({ id, number, system }: QuorumChange): Value {
  return asValue(JSON.stringify({ change: id, number, quorums: systemJson(system) }));
}

/** The command with which the first leader of a setting declares that phase 1 no longer needs the quorums of older settings. */
export function settledCommand(setting: number): Value {
  return asValue(JSON.stringify({ settled: setting }));
}

/** A command about quorums as text: `quorums 1 are N=3 L=2 R=2`; null: it is another command. */
export function quorumCommandText(value: string): string | null {
  const command = isQuorumCommand(value) ? parsed(value) : null;
  if (command === null) return null;
  if (command.kind === 'settled') return `quorums ${command.setting} are settled`;
  return `quorums ${command.number} are ${systemText(command.system)}`;
}

/** The outcome of a request, and the instance in which it was decided. */
type Decided = Readonly<{ instance: number; outcome: CommandOutcome }>;

/**
 * Follows the commands in the log that change the quorums of the running cluster. All nodes process them in log order, so
 * they agree on which were accepted. A node processes a command once it knows all values up to it to be chosen, which may
 * be before it executes them: it may need the new quorums to elect a leader, and a leader to execute. protocol.md 4.12.
 */
export class QuorumChanges {
  readonly #configuration: ReplicaConfiguration;
  readonly #rules: Rules;
  readonly #rounds: Rounds;
  readonly #learner: Learner;
  readonly #decided = new Map<Value, Decided>();
  #takenThrough = 0;
  #current: QuorumSystem | null = null;

  constructor(configuration: ReplicaConfiguration, rules: Rules, rounds: Rounds, learner: Learner) {
    this.#configuration = configuration;
    this.#rules = rules;
    this.#rounds = rounds;
    this.#learner = learner;
  }

  /** The latest quorums; null: those of the configuration. */
  get current(): QuorumSystem | null {
    return this.#current;
  }

  /** The outcome of a request that the log has decided, else null. */
  outcomeOf(value: Value): CommandOutcome | null {
    return isQuorumCommand(value) ? (this.#decided.get(value)?.outcome ?? null) : null;
  }

  restore({ instance: through, quorumCommands }: Snapshot): void {
    for (const [instance, value] of quorumCommands) this.#take(instance, asValue(value), null);
    this.#takenThrough = through;
  }

  /** Processes the commands up to the first instance whose value is unknown. */
  advance(step: Step): void {
    while (this.#takenThrough < this.#learner.chosenThrough) {
      this.#takenThrough += 1;
      const value = this.#learner.chosenIn(this.#takenThrough);
      if (value !== undefined && isQuorumCommand(value)) this.#take(this.#takenThrough, value, step);
    }
    const { chosenThrough, highestChosen } = this.#learner;
    for (let later = chosenThrough + 1; later <= this.#rules.settledThrough(chosenThrough, highestChosen); later += 1)
      this.#settle(this.#learner.chosenIn(later) ?? noOp);
  }

  /** The result of executing `value` in `instance`. Null: it is a command for the state machine. */
  resultOf(instance: number, value: Value): Readonly<{ outcome: CommandOutcome | null; isDuplicate: boolean }> | null {
    if (!isQuorumCommand(value)) return null;
    const decided = this.#decided.get(value);
    return { outcome: decided?.outcome ?? null, isDuplicate: decided !== undefined && decided.instance !== instance };
  }

  #take(instance: number, value: Value, step: Step | null): void {
    const command = parsed(value);
    if (command === null || this.#decided.has(value)) return;
    if (command.kind === 'settled') return this.#settle(value);
    const refusal = this.#refusalOf(command);
    if (refusal === null) {
      this.#rounds.add(quorumFamily(command.system));
      this.#current = command.system;
      step?.trace({ kind: 'quorums', number: command.number, system: systemJson(command.system) });
    }
    const outcome: CommandOutcome =
      refusal === null
        ? { kind: 'ok', value: command.number }
        : { kind: 'rejected', reason: refusal, value: this.#rounds.latest };
    this.#decided.set(value, { instance, outcome });
  }

  #settle(value: Value): void {
    const command = parsed(value);
    if (command?.kind === 'settled' && command.setting <= this.#rounds.latest) this.#rounds.settle(command.setting);
  }

  #refusalOf({ number, system }: Omit<QuorumChange, 'id'>): string | null {
    const { latest, settled } = this.#rounds;
    if (number !== latest + 1) return `the next setting of quorums is number ${latest + 1}, not ${number}`;
    if (number >= settingsMax) return `quorums can be changed ${settingsMax - 1} times`;
    if (settled !== latest) return 'the last change of the quorums is not complete yet';
    const { names, unsafeQuorums = false } = this.#configuration;
    const isSameNodes =
      system.kind === 'cardinality' ? system.nodes === names.length : nodeNames(system).join() === names.join();
    if (!isSameNodes) return `the quorums are not those of the nodes ${names.join(', ')}`;
    if (unsafeQuorums || examineQuorums(system, { steps: examinedMax }).safety === 'safe') return null;
    return 'the quorums are not known to be safe';
  }
}

type ParsedCommand =
  | Readonly<{ kind: 'settled'; setting: number }>
  | Readonly<{ kind: 'change'; number: number; system: QuorumSystem }>;

/** Null: `value` is not a command that a node would write. */
function parsed(value: string): ParsedCommand | null {
  try {
    const { settled, change, number, quorums } = JSON.parse(value) as Record<string, unknown>;
    if (typeof settled === 'number') return { kind: 'settled', setting: settled };
    if (typeof change !== 'string' || typeof number !== 'number') return null;
    return { kind: 'change', number, system: parseQuorumSystem(quorums) };
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof QuorumSettingError) return null;
    throw error;
  }
}
