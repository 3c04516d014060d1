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
  readonly #others = new Map<string, boolean>();

  /** `name`: of a file or a function. */
  add(kind: LeftOutKind, name: string): void {
    this.#names.set(kind, (this.#names.get(kind) ?? new Set<string>()).add(name));
  }

  /** For code that has no names. `isForeign`: it is in another language than the program. */
  addPhrase(phrase: string, { isForeign = false }: Readonly<{ isForeign?: boolean }> = {}): void {
    this.#others.set(phrase, isForeign);
  }

  /** Such as `4 generated files (a.pb.go, b.pb.go, c.pb.go, …)`. `onlyForeign`: only shared libraries and code in another language. */
  phrases({ onlyForeign = false }: Readonly<{ onlyForeign?: boolean }> = {}): readonly string[] {
    const listed = [...this.#names].flatMap(([kind, all]) => {
      if (onlyForeign && kind !== 'shared') return [];
      const names = [...all].toSorted().map((name) => (kind === 'withoutLines' ? name : posix.basename(name)));
      const shown = names.length > namesMax ? [...names.slice(0, namesMax), '…'] : names;
      return `${names.length} ${kinds[kind][Number(names.length > 1)]} (${shown.join(', ')})`;
    });
    return [...this.#others].flatMap(([phrase, isForeign]) => (isForeign || !onlyForeign ? phrase : [])).concat(listed);
  }
}
