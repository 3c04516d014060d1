/** The parts of a certification that are done, and those that remain. */
export type Progress = Readonly<Record<'done' | 'remaining', readonly string[]>>;

/** Follows the parts of a certification, and tells of each change. */
export class Checklist {
  readonly #parts = new Map<string, boolean>();
  readonly #tell: (progress: Progress) => void;

  constructor(tell: (progress: Progress) => void) {
    this.#tell = tell;
  }

  /** `parts`: whether each is done. A part that is new goes to the end of the list. */
  update(parts: Readonly<Record<string, boolean>>): void {
    const changed = Object.entries(parts).filter(([name, isDone]) => this.#parts.get(name) !== isDone);
    if (changed.length === 0) return;
    for (const [name, isDone] of changed) this.#parts.set(name, isDone);
    const namesOf = (wanted: boolean): readonly string[] =>
      [...this.#parts].flatMap(([name, isDone]) => (isDone === wanted ? name : []));
    this.#tell({ done: namesOf(true), remaining: namesOf(false) });
  }
}

/** For example `Done: the change in the simulator. Remaining: scenes, controls.` Pure. */
export function progressText({ done, remaining }: Progress): string {
  const lists = { Done: done, Remaining: remaining };
  return Object.entries(lists)
    .flatMap(([label, names]) => (names.length === 0 ? [] : `${label}: ${names.join(', ')}.`))
    .join(' ');
}
