/** Git shortens no hash further. */
const hashPattern = /^([\da-f]{4,})(\+?)$/;

/** Whether two stored names mean one commit. Their hashes may differ in length, but both or neither must have the `+` for uncommitted changes. */
export function isSameCommit(one: string | null | undefined, other: string | null | undefined): boolean {
  if (one === other) return true;
  const [, first, firstMark] = hashPattern.exec(one ?? '') ?? [];
  const [, second, secondMark] = hashPattern.exec(other ?? '') ?? [];
  if (first === undefined || second === undefined || firstMark !== secondMark) return false;
  return first.startsWith(second) || second.startsWith(first);
}
