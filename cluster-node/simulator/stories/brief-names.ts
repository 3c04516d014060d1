/** A command as diagrams show it: `x=1 (c1.2)`. */
const name = /(?:read )?\S+ \(c\d+\.\d+\)/g;

/** Shortens `x=1 (c1.2)` to `x=1`, unless the story has another command that would look the same. */
export function withBriefNames(story: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const names = [...new Set(story.flat().flatMap((line) => line.match(name) ?? []))];
  const briefs = names.map(briefOf);
  const isUnique = (brief: string): boolean => briefs.indexOf(brief) === briefs.lastIndexOf(brief);
  const shown = new Map(names.map((whole, place) => [whole, isUnique(briefs[place] ?? '') ? briefOf(whole) : whole]));
  return story.map((lines) => lines.map((line) => line.replaceAll(name, (whole) => shown.get(whole) ?? whole)));
}

function briefOf(whole: string): string {
  return whole.replace(/ \(c\d+\.\d+\)$/, '');
}
