/**
 * The lines with which a command tells its parent that it hangs, or that its store is full. They go to the standard error, because a second
 * thread or an exiting process cannot send a message.
 */
export const endingMarks = {
  hang: '{"ballotproof":"hang"}\n',
  fullStore: '{"ballotproof":"full-store"}\n',
} as const;
