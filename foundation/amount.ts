/** Digits, such as `15`, `1.5`, `.5`, `10_000` or `1e6`. There is no sign. */
const digits = String.raw`(?:\d+(?:_\d+)*(?:\.\d+)?|\.\d+)(?:[eE][+-]?\d+)?`;

/** A capital `M` alone is not a minute: it is the unit of a size or a count. */
const timeUnits: readonly (readonly [RegExp, number])[] = [
  [/^[uµμ]s$/i, 0.001],
  [/^(ms|msecs?|millis|milliseconds?)$/i, 1],
  [/^(s|secs?|seconds?)$/i, 1000],
  [/^m$/, 60_000],
  [/^(mins?|minutes?)$/i, 60_000],
  [/^(h|hrs?|hours?)$/i, 3_600_000],
  [/^(d|days?)$/i, 86_400_000],
];

/** A small `m` is not a million: it is the unit of a time. */
const countUnits: Readonly<Record<string, number>> = { '': 1, k: 1e3, K: 1e3, M: 1e6, G: 1e9 };

/**
 * Parses a duration such as `500ms`, `1.5h` or `1h30m`, into milliseconds. Returns null for anything else.
 * @param bareMs the unit of a number that has none; absent: a unit is required
 */
export function durationIn(text: string, bareMs?: number): number | null {
  const terms = termsIn(text);
  let totalMs = 0;
  let previousMs = Number.POSITIVE_INFINITY;
  for (const { number, unit } of terms) {
    const unitMs = unit === '' && terms.length === 1 ? bareMs : timeUnits.find(([names]) => names.test(unit))?.[1];
    if (unitMs === undefined || unitMs >= previousMs) return null;
    totalMs += number * unitMs;
    previousMs = unitMs;
  }
  return terms.length === 0 ? null : scaled(totalMs, 1);
}

/**
 * Parses a size such as `1k`, `512MB` or `2GiB`, into bytes. As in Docker, `1k` and `1KB` are 1024 bytes. Returns null for anything else.
 * @param bareBytes the unit of a number that has none; absent: a unit is required
 * @param kilobyte the bytes in `1KB`, and the step to `MB` and `GB`
 */
export function sizeIn(text: string, bareBytes?: number, kilobyte: 1000 | 1024 = 1024): number | null {
  const [term, ...more] = termsIn(text);
  if (term === undefined || more.length > 0) return null;
  const unit = term.unit.toLowerCase();
  if (unit === '') return bareBytes === undefined ? null : scaled(term.number, bareBytes);
  if (/^(b|bytes?)$/.test(unit)) return scaled(term.number, 1);
  const [, prefix, rest] = /^([kmgt])(i?b?)$/.exec(unit) ?? [];
  if (prefix === undefined) return null;
  return scaled(term.number, (rest === 'b' ? kilobyte : 1024) ** ('kmgt'.indexOf(prefix) + 1));
}

/** Parses a number such as `250`, `2.5k` or `1M`. `1k` is 1000. Returns null for anything else. */
export function countIn(text: string): number | null {
  const [term, ...more] = termsIn(text);
  if (term === undefined || more.length > 0 || !Object.hasOwn(countUnits, term.unit)) return null;
  return scaled(term.number, countUnits[term.unit] ?? 1);
}

/** The numbers of a text, each with its unit. Empty if the text has anything else. */
function termsIn(text: string): readonly Readonly<{ number: number; unit: string }>[] {
  const trimmed = text.trim();
  const found = [...trimmed.matchAll(new RegExp(`(${digits}) *(\\p{L}*) *`, 'guy'))];
  if (found.map(([all]) => all).join('') !== trimmed) return [];
  return found.map(([, number = '', unit = '']) => ({ number: Number(number.replaceAll('_', '')), unit }));
}

/** Removes the rounding error of the product: `1.1k` is 1100. Returns null if it is not finite. */
function scaled(number: number, factor: number): number | null {
  const product = number * factor;
  if (!Number.isFinite(product)) return null;
  return Number.isInteger(product) ? product : Number(product.toPrecision(15));
}
