/** A length of time for a reader: `42 s`, `3 min 5 s`, `25 min`, `2 h 10 min`. */
export function spanText(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  const minutes = Math.floor(seconds / 60);
  const pair = (large: string, small: number, unit: string): string =>
    small === 0 ? large : `${large} ${small} ${unit}`;
  if (seconds < 120) return `${seconds} s`;
  if (minutes < 10) return pair(`${minutes} min`, seconds % 60, 's');
  return minutes < 120 ? `${minutes} min` : pair(`${Math.floor(minutes / 60)} h`, minutes % 60, 'min');
}
