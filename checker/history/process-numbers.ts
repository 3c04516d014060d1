/** How a source names a process: `0`, `"client-a"`, or a whole number of any size. */
export type ProcessName = number | string | bigint;

/** The first number assigned to processes that have non-numeric or large names, or are reused. */
const plainMax = 2 ** 30;
const namesShown = 4;

/** The number of each process in a table: its own, if it is a small whole number, else the next free one. */
export class ProcessNumbers {
  /** Processes whose number is not their name. */
  readonly #numbers = new Map<ProcessName, number>();
  readonly #given = new Set<number>();
  readonly #named: string[] = [];
  readonly #renewed: string[] = [];
  #greatest = -1;

  numberOf(process: ProcessName): number {
    const number = this.#numbers.size === 0 ? undefined : this.#numbers.get(process);
    if (number !== undefined) return number;
    if (isPlain(process) && !this.#given.has(process)) {
      if (process > this.#greatest) this.#greatest = process;
      return process;
    }
    const given = this.#give(process);
    this.#named.push(`${process} is process ${given}`);
    return given;
  }

  /** Assigns a new number to a process that continues after an operation with unknown outcome. `event` counts from 0. */
  renew(process: ProcessName, event: number): number {
    const old = this.numberOf(process);
    const number = this.#give(process);
    this.#renewed.push(`process ${old} is process ${number} from event ${event} on`);
    return number;
  }

  /** Sentences about the processes that were renumbered. */
  get notes(): readonly string[] {
    return [
      ...(this.#named.length === 0 ? [] : [`Processes were numbered: ${shown(this.#named)}.`]),
      ...(this.#renewed.length === 0
        ? []
        : [
            `A process that continues after "info" counts as a new one, because the old operation may still take effect: ${shown(this.#renewed)}.`,
          ]),
    ];
  }

  #give(process: ProcessName): number {
    this.#greatest += 1;
    this.#given.add(this.#greatest);
    this.#numbers.set(process, this.#greatest);
    return this.#greatest;
  }
}

function isPlain(process: ProcessName): process is number {
  return typeof process === 'number' && process >= 0 && process < plainMax && Number.isInteger(process);
}

function shown(facts: readonly string[]): string {
  const rest = facts.length - namesShown;
  return facts.slice(0, namesShown).join(', ') + (rest > 0 ? `, and ${rest} more` : '');
}
