/**
 * Wraps a text into lines of at most `lengthMax` characters, and splits longer words. Text beyond `linesMax` lines is cut off, and
 * the cut is marked.
 */
export function wrappedLines(text: string, lengthMax: number, linesMax: number): readonly string[] {
  // users may have typed a megabyte
  const characters = Array.from(text.slice(0, 2 * lengthMax * linesMax));
  const lines: string[] = [];
  while (characters.length > 0 && lines.length < linesMax) {
    const space = characters.slice(0, lengthMax + 1).lastIndexOf(' ');
    const length = characters.length <= lengthMax || space <= 0 ? lengthMax : space;
    lines.push(characters.splice(0, length).join(''));
    if (characters[0] === ' ') characters.shift();
  }
  if (characters.length > 0) lines.push(`${(lines.pop() ?? '').slice(0, lengthMax - 1)}…`);
  return lines;
}
