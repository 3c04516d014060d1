const picosecondDigits = 12;
/** ISO 8601, or as Go prints a time: `2024-01-31 10:00:00.5 +0100 CET m=+0.1`. */
const dateTime =
  /^(\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d)(?:[.,](\d+))?(?:Z| UTC| ?([+-]\d\d):?(\d\d)?(?: [A-Z]+)?)?(?: m=[+-][\d.]+)?$/;

/**
 * Parses a timestamp such as `2024-01-31T10:00:00.123456789Z` into picoseconds since 1970. Returns null if the text is
 * not a date with a time. The default time zone is UTC.
 */
export function dateTimePs(text: string): bigint | null {
  const [, second, fraction = '', hours = '+00', minutes = '00'] = dateTime.exec(text) ?? [];
  const zone = `${hours}:${minutes}`;
  const milliseconds = second === undefined ? Number.NaN : Date.parse(`${second.replace(' ', 'T')}${zone}`);
  if (Number.isNaN(milliseconds)) return null;
  return BigInt(milliseconds) * 10n ** 9n + BigInt(fraction.padEnd(picosecondDigits, '0').slice(0, picosecondDigits));
}
