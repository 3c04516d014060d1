/** The units of durations, in milliseconds. */
export const durationUnits = { s: 1000, m: 60_000, h: 3_600_000 } as const;

/** Parses a text such as `1.5h`, scaled by `units`. Returns null if it is not an amount, or is zero. */
export function amountIn(text: string, units: Readonly<Record<string, number>>): number | null {
  const [, number = '', unit = ''] = /^(\d+(?:\.\d+)?)\s*([a-zA-Z]+)$/.exec(text) ?? [];
  const factor = Object.hasOwn(units, unit) ? units[unit] : undefined;
  return factor === undefined || Number(number) === 0 ? null : Number(number) * factor;
}
