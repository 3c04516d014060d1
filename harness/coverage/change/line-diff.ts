import { diffArrays } from 'diff';

/** Lines that differ, as indexes into the two texts. `next`: the line of the new text that follows them. */
export type Hunk = Readonly<{ removed: readonly number[]; added: readonly number[]; next: number }>;

/** The time grows with the square of this. */
const editsMax = 4000;

/** The shortest edit between two texts. Null: they differ too much. */
export function lineDiff(old: readonly string[], now: readonly string[]): readonly Hunk[] | null {
  const changes = diffArrays([...old], [...now], { maxEditLength: editsMax });
  if (changes === undefined) return null;
  const hunks: Hunk[] = [];
  let [inOld, inNow] = [0, 0];
  for (const { added, removed, count } of changes) {
    const lines = Array.from({ length: count }, (_, at) => (added ? inNow : inOld) + at);
    if (removed) hunks.push({ removed: lines, added: [], next: inNow });
    if (added) {
      const replaced = hunks.at(-1)?.next === inNow ? hunks.pop() : undefined;
      hunks.push({ removed: replaced?.removed ?? [], added: lines, next: inNow + count });
    }
    if (!added) inOld += count;
    if (!removed) inNow += count;
  }
  return hunks;
}
