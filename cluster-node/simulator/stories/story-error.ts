/** A story contains a command that is unknown, or impossible at that point. */
export class StoryError extends Error {
  override readonly name = 'StoryError';
}
