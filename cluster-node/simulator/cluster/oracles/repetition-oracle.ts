import { decodeCommand, type Value } from '#cluster-node';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

/**
 * Checks that a client command is executed once, even if its attempts are chosen in several instances. Attempts may differ
 * in `acknowledged`. protocol.md 4.6.
 */
export class RepetitionOracle {
  readonly #names: readonly string[];
  /** The first instance of each command, by client and sequence number, in the order of instances. */
  readonly #firstIn = new Map<string, Map<number, number>>();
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
    if (isSkipped || this.#repeated.size === 0) return;
    const first = this.#repeated.get(instance);
    if (first === undefined) return;
    throw new OracleViolation(
      'repetition',
      `executes ${valueText(value)} in instance ${instance}, which it had executed in instance ${first}`,
      this.#names[node] ?? String(node),
    );
  }

  /** Forgets the instances up to `instance`, which all nodes have executed. */
  forgetThrough(instance: number): void {
    for (const [client, bySequence] of this.#firstIn) {
      for (const [sequence, first] of bySequence) {
        if (first > instance) break;
        bySequence.delete(sequence);
      }
      if (bySequence.size === 0) this.#firstIn.delete(client);
    }
    for (const repeated of this.#repeated.keys()) if (repeated <= instance) this.#repeated.delete(repeated);
  }

  #add(instance: number, value: string): void {
    this.#highest = instance;
    const command = decodeCommand(value as Value);
    if (command === null) return;
    const { client, sequence } = command;
    const bySequence = this.#firstIn.get(client);
    const first = bySequence?.get(sequence);
    if (bySequence === undefined) this.#firstIn.set(client, new Map([[sequence, instance]]));
    else if (first === undefined) bySequence.set(sequence, instance);
    else this.#repeated.set(instance, first);
  }
}
