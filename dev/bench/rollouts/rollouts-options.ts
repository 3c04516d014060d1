import { join, resolve } from 'node:path';
import { BenchUsageError, parsed, wholeNumber } from '../options.ts';
import { type Rollout, type RolloutStore, rolloutStores, twinOf } from './rollout-stores.ts';

export type Side = 'flaw' | 'twin';
export type RolloutCase = Readonly<{ store: RolloutStore; side: Side; rollout: Rollout }>;

export type RolloutsOptions = Readonly<{
  task: 'certify' | 'witnesses' | 'write-only';
  cases: readonly RolloutCase[];
  seed: number;
  checkout: string;
  /** The folder that keeps the stores and their certificates; null: they are removed. */
  keep: string | null;
}>;

/** @throws BenchUsageError */
export function parseRolloutsOptions(args: readonly string[]): RolloutsOptions {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean', default: false }] as const;
  const { values, positionals } = parsed({
    args: [...args],
    allowPositionals: true,
    options: {
      half: text,
      only: text,
      keep: text,
      seed: { ...text, default: '1' },
      checkout: { ...text, default: join(import.meta.dirname, '../../..') },
      witnesses: flag,
      'write-only': flag,
    },
  });
  const halves = chosen('--half', values.half?.split(','), ['open', 'held']);
  const only = chosen('--only', values.only?.split(','), ['flaws', 'twins']);
  const offered = rolloutStores.filter(({ half }) => halves.includes(half));
  const names = chosen(
    'STORE',
    positionals.length === 0 ? undefined : positionals,
    offered.map(({ name }) => name),
  );
  const [task = 'certify', other] = (['witnesses', 'write-only'] as const).filter((one) => values[one]);
  if (other !== undefined) throw new BenchUsageError(`--${task} and --${other} cannot be combined`);
  if (task === 'write-only' && values.keep === undefined) throw new BenchUsageError('--write-only needs --keep FOLDER');
  const stores = offered.filter(({ name }) => names.includes(name));
  const sides = (['flaw', 'twin'] as const).filter((side) => only.includes(`${side}s`));
  return {
    task,
    cases: sides.flatMap((side) =>
      stores.map((store) => ({ store, side, rollout: side === 'flaw' ? store : twinOf(store) })),
    ),
    seed: wholeNumber('seed', values.seed, 0),
    checkout: resolve(values.checkout),
    keep: values.keep === undefined ? null : resolve(values.keep),
  };
}

/** Without `words`, all that are known. */
function chosen(what: string, words: readonly string[] | undefined, known: readonly string[]): readonly string[] {
  const wrong = words?.find((word) => !known.includes(word));
  if (wrong !== undefined) throw new BenchUsageError(`${what} has "${wrong}"; it takes ${known.join(', ')}`);
  return words ?? known;
}
