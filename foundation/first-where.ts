/**
 * Finds by bisection the first whole number from `from` on and below `until` for which `holds` is true; if there is none,
 * the larger of the two bounds. Once `holds` is true, it must be true for all larger numbers.
 */
export function firstWhere(from: number, until: number, holds: (at: number) => boolean): number {
  let low = from;
  let high = until;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
