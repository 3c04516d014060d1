import { posix } from 'node:path';

const kinds = {
  generated: ['generated file', 'generated files'],
  assembly: ['file of assembly', 'files of assembly'],
  installed: ['installed header', 'installed headers'],
  shared: ['shared library', 'shared libraries'],
  withoutLines: ['function without debug information', 'functions without debug information'],
} as const;
const namesMax = 3;

export type LeftOutKind = keyof typeof kinds;

/** Collects the code of a program that has no blocks, for its report. The standard library is never counted, so it is not listed. */
export class LeftOut {
  readonly #names = new Map<LeftOutKind, Set<string>>();
  readonly #others = new Set<string>();

  /** `name`: of a file or a function. */
  add(kind: LeftOutKind, name: string): void {
    this.#names.set(kind, (this.#names.get(kind) ?? new Set<string>()).add(name));
  }

  /** For code that has no names. */
  addPhrase(phrase: string): void {
    this.#others.add(phrase);
  }

  /** Such as `4 generated files (a.pb.go, b.pb.go, c.pb.go, …)`. */
  get phrases(): readonly string[] {
    const listed = Array.from(this.#names, ([kind, all]) => {
      const names = [...all].toSorted().map((name) => (kind === 'withoutLines' ? name : posix.basename(name)));
      const shown = names.length > namesMax ? [...names.slice(0, namesMax), '…'] : names;
      return `${names.length} ${kinds[kind][Number(names.length > 1)]} (${shown.join(', ')})`;
    });
    return [...this.#others, ...listed];
  }
}
