/**
 * The bars of the drawings in some markup that have no visible label. A bar is a `rect` with a position. Its label is a `text` in the same
 * group. A `title` does not count, because pictures, paper and touch screens do not show it.
 * @throws Error if there is no bar at all
 */
export function unlabelledBars(markup: string): readonly string[] {
  const groups = [{ bars: [] as string[], hasText: false }];
  const unlabelled: string[] = [];
  if (!/<rect [^>]*\bx="/.test(markup)) throw new Error('the markup has no bar');
  for (const [part] of markup.matchAll(/<g\b|<\/g>|<rect [^>]*\bx="[^>]*>|<text\b[^>]*>\s*[^<\s]/g)) {
    const group = groups.at(-1);
    if (part === '<g') groups.push({ bars: [], hasText: false });
    else if (part.startsWith('<rect')) group?.bars.push(part);
    else if (part.startsWith('<text') && group !== undefined) group.hasText = true;
    else if (groups.pop()?.hasText === false) unlabelled.push(...(group?.bars ?? []));
  }
  return [...unlabelled, ...groups.flatMap(({ bars }) => bars)];
}
