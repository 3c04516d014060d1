import { decodeCommand, type Value } from '#cluster-node';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

/**
 * Checks that a client command is executed once, even if its attempts are chosen in several instances. Attempts may differ
 * in `acknowledged`. protocol.md 4.6.
 */
export class RepetitionOracle {
  readonly #names: readonly string[];
  /** The first instance of each command, in the order of instances. */
  readonly #firstIn = new Map<string, number>();
  /** For each instance that repeats a command, the first instance of that command. */
  readonly #repeated = new Map<number, number>();
  #highest = 0;

  /** `names`: the node names, by index. */
  constructor(names: readonly string[]) {
    this.#names = names;
  }

  /** Checks that `node` was right to execute `value`, or to skip it as a duplicate. @throws OracleViolation */
  onApplied(node: number, instance: number, value: string, isSkipped: boolean): void {
    if (instance > this.#highest) this.#add(instance, value);
    const first = this.#repeated.get(instance);
    if (first === undefined || isSkipped) return;
    throw new OracleViolation(
      'repetition',
      `${this.#names[node] ?? node} executes ${valueText(value)} in instance ${instance}, which it had executed in instance ${first}`,
    );
  }

  /** Forgets the instances up to `instance`, which all nodes have executed. */
  forgetThrough(instance: number): void {
    for (const [command, first] of this.#firstIn) {
      if (first > instance) break;
      this.#firstIn.delete(command);
    }
    for (const repeated of this.#repeated.keys()) if (repeated <= instance) this.#repeated.delete(repeated);
  }

  #add(instance: number, value: string): void {
    this.#highest = instance;
    const command = decodeCommand(value as Value);
    if (command === null) return;
    const id = `${command.sequence} ${command.client}`;
    const first = this.#firstIn.get(id);
    if (first === undefined) this.#firstIn.set(id, instance);
    else this.#repeated.set(instance, first);
  }
}
