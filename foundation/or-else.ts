/** The result of `attempt`, or `otherwise` if it throws. For example, a file in /proc can vanish at any time. */
export function orElse<T>(attempt: () => T, otherwise: T): T {
  try {
    return attempt();
  } catch {
    return otherwise;
  }
}
