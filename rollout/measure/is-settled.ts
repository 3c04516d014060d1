import type { ObservedRow } from './observe-paths.ts';

/**
 * Whether these rows stand, so that no other cluster is tried. Missing progress is sought again, because a leader can lose its leadership
 * on a busy machine. `isExact`: only the nodes can have caused it, and a luckier cluster must not hide it. Pure.
 */
export function isSettled(rows: readonly ObservedRow[], { isExact }: Readonly<{ isExact: boolean }>): boolean {
  if (rows.some(({ isHidden }) => isHidden === true)) return true;
  return rows.every(
    ({ agrees, predicted }) => agrees === true || (agrees === false && (isExact || predicted !== 'progress')),
  );
}
