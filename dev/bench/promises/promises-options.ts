import { join, resolve } from 'node:path';
import { BenchUsageError, count, parsed } from '../options.ts';
import { allCells, type Cell, commands, environments, forms, sampleOf, witnessCells } from './cells.ts';
import { stores } from './stores.ts';

export type PromisesOptions = Readonly<{
  cells: readonly Cell[];
  /** Whether only a conviction is right for a flaw. */
  areWitnesses: boolean;
  checkout: string;
  seed: number;
  /** The folder that keeps the files of each cell; null: they are removed. */
  keep: string | null;
}>;

/** @throws BenchUsageError */
export function parsePromisesOptions(args: readonly string[]): PromisesOptions {
  const text = { type: 'string' } as const;
  const { values } = parsed({
    args: [...args],
    options: {
      flaw: text,
      command: text,
      form: text,
      environment: text,
      nodes: text,
      checkout: text,
      keep: text,
      seed: { type: 'string', default: '1' },
      all: { type: 'boolean', default: false },
      witnesses: { type: 'boolean', default: false },
    },
  });
  const chosen = (
    flag: 'flaw' | 'command' | 'form' | 'environment' | 'nodes',
    known: readonly string[],
  ): readonly string[] => {
    const words = values[flag]?.split(',') ?? known;
    const wrong = words.find((word) => !known.includes(word));
    if (wrong !== undefined) throw new BenchUsageError(`--${flag} has "${wrong}"; it takes ${known.join(', ')}`);
    return words;
  };
  const flaws = chosen(
    'flaw',
    stores.map(({ name }) => name),
  );
  const filters = [
    ['command', chosen('command', commands)],
    ['form', chosen('form', forms)],
    ['environment', chosen('environment', environments)],
    ['nodes', chosen('nodes', ['1', '3'])],
  ] as const;
  const candidates = values.witnesses
    ? stores.filter(({ name }) => flaws.includes(name)).flatMap(witnessCells)
    : allCells().filter(({ store }) => flaws.includes(store.name));
  const cells = candidates.filter((cell) => filters.every(([key, words]) => words.includes(String(cell[key]))));
  if (cells.length === 0) throw new BenchUsageError('no cell matches these options; leave one of them out');
  return {
    cells: values.all || values.witnesses ? cells : sampleOf(cells),
    areWitnesses: values.witnesses,
    checkout: resolve(values.checkout ?? join(import.meta.dirname, '../../..')),
    seed: count('--seed', values.seed),
    keep: values.keep === undefined ? null : resolve(values.keep),
  };
}
