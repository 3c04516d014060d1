import { isObject } from '#foundation';

/** How the tested definition differs from that of the baseline. It has no values but names under `hunt`, because others may be secret. */
export type DefinitionChange = Readonly<{
  /** What it no longer tests, in phrases that continue "the change". */
  weakened: readonly string[];
  /** The other keys that differ. */
  keys: readonly string[];
}>;

/** More under these keys means fewer faults, or fewer failures. */
const excuses = /^hunt\.(?:without|onlyWith)|(?:^|\.)(?:allowed\w+|known|restart)$/;
/** These say how nodes start, and not what they have to do. */
const launch =
  /^(?:roles\.[^.]+\.)?(?:process|command|image|build|settings|environment|files|ports?|once|secrets|folder)\b/;

/** Takes the data of two definitions. Functions are compared by their text. Pure. */
export function definitionChange(old: unknown, now: unknown): DefinitionChange {
  const all = differences(old, now, '').map((one) => ({ key: one.key, phrase: weakening(one) }));
  return {
    weakened: all.flatMap(({ phrase }) => phrase ?? []),
    keys: all.flatMap(({ key, phrase }) => (phrase === null ? key : [])),
  };
}

type Difference = Readonly<{ key: string; old: unknown; now: unknown }>;

function differences(old: unknown, now: unknown, key: string): readonly Difference[] {
  if (textOf(old) === textOf(now)) return [];
  const [before, after] = key === 'hunt' ? [old ?? {}, now ?? {}] : [old, now];
  if (!isObject(before) || !isObject(after) || Array.isArray(before)) return [{ key, old, now }];
  return Object.keys({ ...before, ...after }).flatMap((name) =>
    differences(before[name], after[name], key === '' ? name : `${key}.${name}`),
  );
}

function weakening({ key, old, now }: Difference): string | null {
  if (launch.test(key)) return null;
  const beyond = (one: unknown, other: unknown): string => {
    const others = [other].flat().map(textOf);
    const entries = [one ?? []].flat().filter((entry) => !others.includes(textOf(entry)));
    if (entries.length === 0) return '';
    return key.startsWith('hunt.') && !entries.some(isObject) ? entries.map(String).join(', ') : 'entries';
  };
  if (excuses.test(key)) {
    const added = beyond(now, old);
    return added === '' ? null : Array.isArray(now) ? `adds ${added} to ${key}` : `sets ${key}`;
  }
  if (Array.isArray(old)) return beyond(old, now) === '' ? null : `takes ${beyond(old, now)} out of ${key}`;
  if (now === false) return `turns ${key} off`;
  return now === undefined && old !== false ? `takes ${key} out of the definition` : null;
}

function textOf(value: unknown): string | undefined {
  const isCode = (one: unknown): boolean => ['function', 'bigint'].includes(typeof one) || one instanceof RegExp;
  return JSON.stringify(value, (_, one: unknown) => (isCode(one) ? String(one) : one));
}
