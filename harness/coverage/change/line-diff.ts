/** Lines that differ, as indexes into the two texts. `next`: the line of the new text that follows them. */
export type Hunk = Readonly<{ removed: readonly number[]; added: readonly number[]; next: number }>;

/** The memory grows with the square of this. */
const editsMax = 4000;

/** The shortest edit between two texts, by the algorithm of Myers. Null: they differ too much. */
export function lineDiff(old: readonly string[], now: readonly string[]): readonly Hunk[] | null {
  /** By the number of edits, and of the removals among them: how far they lead in the old text. */
  const reach: Int32Array[] = [];
  const lastEdit = (edits: number, removals: number): Readonly<{ isRemoval: boolean; at: number }> => {
    const byRemoval = (reach[edits - 1]?.[removals - 1] ?? -1) + 1;
    const byAddition = reach[edits - 1]?.[removals] ?? -1;
    return { isRemoval: byRemoval > byAddition, at: Math.max(byRemoval, byAddition) };
  };
  const hunksTo = (allEdits: number, allRemovals: number): readonly Hunk[] => {
    const hunks: { removed: number[]; added: number[]; next: number }[] = [];
    for (let [edits, removals] = [allEdits, allRemovals]; edits > 0; edits--) {
      const { isRemoval, at } = lastEdit(edits, removals);
      const next = at + edits - 2 * removals;
      if (hunks.length === 0 || reach[edits]?.[removals] !== at) hunks.unshift({ removed: [], added: [], next });
      if (isRemoval) hunks[0]?.removed.unshift(at - 1);
      else hunks[0]?.added.unshift(next - 1);
      removals -= Number(isRemoval);
    }
    return hunks;
  };
  for (let edits = 0; edits <= editsMax; edits++) {
    const row = new Int32Array(edits + 1);
    reach.push(row);
    for (let removals = 0; removals <= edits; removals++) {
      const shift = edits - 2 * removals;
      let { at } = lastEdit(edits, removals);
      while (at < old.length && old[at] === now[at + shift]) at += 1;
      row[removals] = at;
      if (at === old.length && at + shift === now.length) return hunksTo(edits, removals);
    }
  }
  return null;
}
