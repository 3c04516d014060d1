/** Up to `most` evenly spaced keys, and always the last one. `weight`: how many times each key counts (default: once). */
export function sampleOf(keys: readonly string[], most: number, weight: number = 1): readonly string[] {
  const step = Math.max(1, Math.ceil((keys.length * weight) / most));
  return keys.filter((_, place) => (keys.length - 1 - place) % step === 0);
}
