import { nearestWord } from '#foundation';

/** The error for a key that is not in `keys`. It does not list them, so that it is the same in YAML and in a module. */
export function unknownKey(keys: object): (key: string) => string {
  return (key) =>
    `unknown key "${key}"; did you mean "${nearestWord(key, Object.keys(keys))}"? docs/reference/keys.md lists all keys.`;
}
