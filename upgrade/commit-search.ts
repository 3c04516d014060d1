import type { CommitSearch } from '#harness/nightly';

/**
 * The state of a search for a commit with today's fields. Until 0.5.0, an old commit could run the workspaces of the user's checkout, so its
 * runs do not count for a search that goes on.
 */
export function upgradeCommitSearch(stored: CommitSearch): CommitSearch {
  return 'unsureEnds' in (stored as object) ? stored : { ...stored, tallies: {}, unsureEnds: 0 };
}
