/** The newest of `offered` that is `asked` or continues it: 12 matches 12.3, but 12.3 does not match 12.30. Null: none matches. */
export function newestMatch(asked: string, offered: readonly string[]): string | null {
  return offered.toSorted(byAge).findLast((version) => `${version}.`.startsWith(`${asked}.`)) ?? null;
}

/** Up to two versions before `asked`, and two after it. */
export function nearestVersions(asked: string, offered: readonly string[]): readonly string[] {
  const sorted = offered.toSorted(byAge);
  const older = sorted.filter((version) => byAge(version, asked) < 0);
  return [...older.slice(-2), ...sorted.slice(older.length, older.length + 2)];
}

function byAge(one: string, other: string): number {
  return one.localeCompare(other, 'en', { numeric: true });
}
