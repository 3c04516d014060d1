/** The name of the part with this key, capitalized to start a sentence. `key` is null if the history has no keys. */
export function partName(key: string | number | null): string {
  return key === null ? 'The history' : `Key ${JSON.stringify(key)}`;
}
