/** A JSON value that is not a list or an object. Registers and sets contain these. */
export type Scalar = string | number | boolean | null;

/** Whether `value` is a JSON scalar. */
export function isScalar(value: unknown): value is Scalar {
  return value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}

/** A canonical string for a JSON value, independent of field order; 1 and "1" differ. */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join()}]`;
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).toSorted(([one], [other]) => (one < other ? -1 : 1));
    return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${canonicalJson(field)}`).join()}}`;
  }
  return typeof value === 'bigint' ? `${value}n` : (JSON.stringify(value) ?? 'undefined');
}

/**
 * Names a part of `value` that JSON cannot represent, such as `a Map` or `NaN`, so that two different values could have the same text.
 * Null: there is none. Such parts are numbers that are not finite, bigints, functions, symbols, gaps in lists, and objects of a class. O(size).
 */
export function outsideJson(value: unknown): string | null {
  if (typeof value === 'object') return value === null ? null : outsideJsonObject(value);
  if (typeof value === 'number') return Number.isFinite(value) ? null : String(value);
  const isUnknown = typeof value === 'bigint' || typeof value === 'function' || typeof value === 'symbol';
  return isUnknown ? `a ${typeof value}` : null;
}

function outsideJsonObject(value: object): string | null {
  if (Array.isArray(value)) {
    for (let place = 0; place < value.length; place++) {
      const found = value[place] === undefined ? 'undefined in a list' : outsideJson(value[place]);
      if (found !== null) return found;
    }
    return null;
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  // A plain object from any realm has at most one prototype. Class instances have more, and may have private fields.
  const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null;
  if (!isPlain) return `a ${value.constructor.name}`;
  for (const field of Object.values(value)) {
    const found = outsideJson(field);
    if (found !== null) return found;
  }
  return null;
}
