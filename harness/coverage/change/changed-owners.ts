import type { Body, OwnedInstruction } from './build.ts';
import { difference, isSameCode, literals, shapes, type Traits, values } from './code-traits.ts';

export type Code = readonly OwnedInstruction[];

/** The differing code of all compiled functions with one name. */
export type Host = Readonly<{
  name: string;
  old: Code;
  now: Code;
  bodies: readonly Body[];
  oldBodies: readonly Body[];
}>;

/** `isSettled`: a function is known to be the same. `isEdited`: its source differs; null: that is not known. `differing`: the names of all hosts. */
export type Clues = Readonly<{
  isSettled: (name: string) => boolean;
  isEdited: (name: string) => boolean | null;
  differing: ReadonlySet<string>;
}>;

/** The functions that explain why a host differs. The surest sign that any of them has decides. */
export function changedOwners(
  { name: hostName, old, now, bodies }: Host,
  { isSettled, isEdited, differing }: Clues,
): readonly string[] {
  if (old.length === 0 || now.length === 0) return [];
  const [before, after] = [ownersOf(old), ownersOf(now)];
  const candidates = [...after].filter((name) => before.has(name) && !isSettled(name));
  const calls = (code: Code, name: string): boolean => code.some(({ forms }) => forms[0]?.endsWith(` <${name}>`));
  // These are inlined in one build, and called in the other. That is no change of the caller.
  const moved = [...before, ...after].filter(
    (name) => calls(old, name) !== calls(now, name) && before.has(name) !== after.has(name),
  );
  const edited = [...after].filter((name) => !isSettled(name) && isEdited(name) === true);
  const ownerOf = (one: OwnedInstruction): string | undefined =>
    moved.find((name) => calls([one], name)) ??
    one.owners.find((name) => edited.includes(name) || (isEdited(name) === null && candidates.includes(name))) ??
    one.owners.find((name) => candidates.includes(name) || moved.includes(name));
  const [oldParts, newParts] = [Map.groupBy(old, ownerOf), Map.groupBy(now, ownerOf)];
  const differIn = (traits: Traits, countsOnce: boolean, sides = ['']): readonly string[] => {
    // A trait that has only gone from one function to its neighbor is no sign.
    const ofHost = difference(old, now, traits);
    return candidates.filter((name) => {
      const signs = [...difference(oldParts.get(name) ?? [], newParts.get(name) ?? [], traits, countsOnce)];
      return sides.every((side) => signs.some((sign) => sign.startsWith(side) && ofHost.has(sign)));
    });
  };
  const isInPlace = old.length === now.length && old.every(({ owners }, at) => owners[0] === now[at]?.owners[0]);
  const sure = isInPlace ? differIn(shapes, false) : differIn(values, true);
  // A macro or a named constant changes a function without an edit in it.
  if (edited.length > 0 || moved.length > 0)
    return [...edited, ...differIn(literals, true, ['+', '-']), ...sure.filter((name) => isEdited(name) === null)];
  if (sure.length > 0) return sure;
  const likely = [differIn(values, false), differIn(shapes, false)].find(({ length }) => length > 0);
  if (likely !== undefined) return likely;
  // Only registers or the order differ. A caller in C gets other registers if the function that it calls needs more.
  if (difference(old, now, registers, true).size > 0 && [...differing].some((name) => calls(now, name))) return [];
  const first = isInPlace ? now.find((one, at) => !isSameCode(old.slice(at, at + 1), [one])) : undefined;
  return [(first && ownerOf(first)) ?? (bodies.some(({ isOwn }) => isOwn) ? hostName : [])].flat();
}

const registers: Traits = (form) => form.match(/%\w+/g) ?? [];

export function ownersOf(code: Code): ReadonlySet<string> {
  return new Set(code.flatMap(({ owners }) => owners));
}
