/** Truncates the text with an ellipsis if it is longer than `lengthMax` characters. */
export function shortened(text: string, lengthMax: number): string {
  const characters = Array.from(text);
  return characters.length <= lengthMax ? text : `${characters.slice(0, Math.max(1, lengthMax - 1)).join('')}…`;
}
