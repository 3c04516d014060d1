import type { Scalar } from '#cluster-node';

/** Parses a value in a story: a number, or else a string. */
export function valueIn(text: string): Scalar {
  const number = Number(text);
  return Number.isFinite(number) ? number : text;
}
