import { firstWhere } from '#foundation';

/** The value of a register or list from one instance on, as JSON. */
type Version = Readonly<{ from: number; text: string }>;

type Wanted = Readonly<{ versions: readonly Version[]; text: string }>;

const never: Version = { from: 0, text: 'null' };

/** Every value that the registers and lists of a log had, by instance. */
export class KeyVersions {
  readonly #versions = new Map<string, Version[]>();
  readonly #lists = new Map<string, readonly unknown[]>();
  /** False after an operation whose result does not follow from its request. */
  #areKnown = true;

  /** Whether the results of all operations followed from their requests. */
  get areKnown(): boolean {
    return this.#areKnown;
  }

  /** Records an operation that succeeded in `instance`. */
  take(instance: number, request: unknown): void {
    if (!Array.isArray(request)) return;
    const [f, ...operands]: unknown[] = request;
    if (f === 'write' || f === 'cas') this.#add(nameOf('register', operands[0]), instance, operands.at(-1));
    if (f !== 'txn') return;
    for (const [micro, key, element] of microsOf(operands[0])) {
      const name = nameOf('list', key);
      if (micro === 'w') this.#add(name, instance, element);
      if (micro === 'add' || micro === 'take') this.#areKnown = false;
      if (micro !== 'append') continue;
      const list = [...(this.#lists.get(name) ?? []), element];
      this.#lists.set(name, list);
      this.#add(name, instance, list);
    }
  }

  /** The first instance from `from` on after which a read gives `answer`; null: there is none. */
  firstPlace(f: string, key: unknown, answer: unknown, from: number): number | null {
    if (!this.#areKnown) return null;
    const wanted: readonly Wanted[] =
      f === 'read'
        ? [this.#wanted(nameOf('register', key), answer)]
        : microsOf(answer).map(([, list, value]) => this.#wanted(nameOf('list', list), value));
    let place = from;
    for (let isSettled = false; !isSettled; ) {
      isSettled = true;
      for (const { versions, text } of wanted) {
        const next = placeWith(versions, text, place);
        if (next === null) return null;
        if (next > place) isSettled = false;
        place = next;
      }
    }
    return place;
  }

  #wanted(name: string, answer: unknown): Wanted {
    return { versions: this.#versions.get(name) ?? [never], text: JSON.stringify(answer) };
  }

  #add(name: string, from: number, value: unknown): void {
    const versions = this.#versions.get(name) ?? [never];
    this.#versions.set(name, versions);
    const version = { from, text: JSON.stringify(value) };
    if (versions.at(-1)?.from === from) versions.pop(); // two writes of one transaction
    versions.push(version);
  }
}

function placeWith(versions: readonly Version[], text: string, from: number): number | null {
  const first = latestAt(versions, from);
  for (let at = first; at < versions.length; at += 1) {
    const version = versions[at];
    if (version?.text === text) return Math.max(from, version.from);
  }
  return null;
}

/** The position of the version that is current after `instance`. */
function latestAt(versions: readonly Version[], instance: number): number {
  return firstWhere(1, versions.length, (at) => (versions[at]?.from ?? 0) > instance) - 1;
}

function nameOf(kind: 'register' | 'list', key: unknown): string {
  return `${kind} ${String(key)}`;
}

function microsOf(value: unknown): readonly (readonly unknown[])[] {
  return Array.isArray(value) ? value.filter((micro) => Array.isArray(micro)) : [];
}
