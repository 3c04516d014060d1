/**
 * An event as text: a node with its action, or a message from one node to another. `↛`: the message does not arrive.
 */
export type EventLine = Readonly<{
  atMs: number;
  from: readonly string[];
  arrow: '→' | '↛' | null;
  to: readonly string[];
  words: string;
}>;

/** A longer list of nodes does not widen the column of the other lines. */
const alignedLengthMax = 50;

/** Merges events that several nodes have in common, at the same time or one right after the other. */
export function mergeEventLines(all: readonly EventLine[]): readonly EventLine[] {
  const merged: EventLine[] = [];
  for (const reported of all) {
    const place = merged.findLastIndex(
      (other, at) => (other.atMs === reported.atMs || at === merged.length - 1) && joined(other, reported) !== null,
    );
    const both = joined(merged[place], reported);
    if (both === null) merged.push(reported);
    else merged[place] = both;
  }
  return merged;
}

/** One line per event, with aligned columns. Nodes are listed in the order of `names`. */
export function formatEventLines(all: readonly EventLine[], names: readonly string[]): readonly string[] {
  const listed = (who: readonly string[]): string =>
    who.toSorted((one, other) => names.indexOf(one) - names.indexOf(other)).join(', ');
  const who = all.map(({ from, arrow, to }) =>
    arrow === null ? listed(from) : `${listed(from)} ${arrow} ${listed(to)}`,
  );
  const width = Math.max(0, ...who.map(({ length }) => length).filter((length) => length <= alignedLengthMax));
  return all.map(({ words }, place) => `${(who[place] ?? '').padEnd(width)}  ${words}`);
}

/** Merges `other`, an event of a single node, into `one`. null: they differ. */
function joined(one: EventLine | undefined, other: EventLine): EventLine | null {
  if (one === undefined || one.arrow !== other.arrow || one.words !== other.words) return null;
  const { atMs } = other;
  if (one.arrow !== null && isSame(one.from, other.from)) return { ...one, atMs, to: [...one.to, ...other.to] };
  return isSame(one.to, other.to) ? { ...one, atMs, from: [...one.from, ...other.from] } : null;
}

function isSame(one: readonly string[], other: readonly string[]): boolean {
  return one.join() === other.join();
}
