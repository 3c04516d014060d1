import type { IsolatedStore, TransactionRow } from '#checker/testing';

/** A history of registers that is checked with and without its times. A `fracture` is the share of it that comes before its one violation. */
export type UntimedShape = Readonly<{
  name: string;
  consistency: string;
  format: 'sessions' | 'plume';
  verdict: 'valid' | 'invalid';
  store: Partial<IsolatedStore> & Pick<IsolatedStore, 'level'>;
  fracture?: number;
}>;

type Load = Omit<UntimedShape['store'], 'level'>;

const loads: Readonly<Record<string, Load>> = {
  few: { clients: 10, keys: 100 },
  many: { clients: 500, keys: 1_000 },
  hot: { clients: 500, keys: 1_000, hotShare: 0.3 },
  wide: { clients: 100, keys: 10_000, keysPerTransactionMax: 16 },
  blind: { clients: 100, keys: 100, blindShare: 1 },
  zipf: { clients: 200, keys: 10_000, isSkewed: true, keysPerTransactionMax: 8, blindShare: 0.9, staleness: 0 },
  readers: { clients: 50, keys: 1_000, readerShare: 0.8, hotShare: 0.1 },
  crowd: { clients: 2_000, keys: 5_000, blindShare: 0.8, staleness: 0 },
  sparse: { clients: 300, keys: 100_000, keysPerTransactionMax: 2 },
  overwrites: { clients: 500, keys: 1_000, hotShare: 0.2, keysPerTransactionMax: 8, blindShare: 1, staleness: 0 },
};

const levels = ['read-atomic', 'causal', 'prefix', 'snapshot-isolation', 'serializable'] as const;

/** Each load at each level, and then with a stronger store, a weaker store and one violation. */
export const untimedShapes: readonly UntimedShape[] = Object.entries(loads).flatMap(([name, load], index) => {
  const shape = (level: IsolatedStore['level'], consistency: string, kind: string): UntimedShape => ({
    name: `${name} ${consistency}${kind}`,
    consistency,
    format: index % 2 === 0 ? 'plume' : 'sessions',
    verdict: 'valid',
    store: { ...load, level },
  });
  const weaker = levels[(index + 1) % (levels.length - 1)] ?? 'causal';
  const broken = levels[(index + 2) % levels.length] ?? 'serializable';
  return [
    ...levels.map((level) => shape(level, level, '')),
    shape('serializable', weaker, ', stronger store'),
    { ...shape('causal', 'snapshot-isolation', ', weaker store'), verdict: 'invalid' },
    { ...shape(broken, broken, ', fractured'), verdict: 'invalid', fracture: (1 + (index % 3)) / 4 },
  ];
});

/**
 * Adds two reads to the transaction at `share` of the history. They show one write of an earlier transaction, and the version that another
 * of its writes replaced. Every level from read atomic on forbids that.
 */
export function withFracturedRead(rows: readonly TransactionRow[], share: number): readonly TransactionRow[] {
  const at = Math.floor(share * rows.length);
  const reader = rows[at];
  if (reader === undefined) return rows;
  const keys = new Set(reader.value.map(([, key]) => key));
  for (const { value, ret = 0 } of rows.slice(0, at).reverse()) {
    const free = value.filter(([, key]) => !keys.has(key));
    const [shown, hidden] = free.filter(([f]) => f === 'w');
    if (shown === undefined || hidden === undefined || ret > (reader.call ?? 0)) continue;
    const [, , replaced = null] = free.find(([f, key]) => f === 'r' && key === hidden[1]) ?? [];
    return rows.with(at, {
      ...reader,
      value: [['r', hidden[1], replaced], ['r', shown[1], shown[2]], ...reader.value],
    });
  }
  return rows;
}
