/**
 * Stories: text files with commands for a simulated cluster, and the messages that follow from them.
 *
 * Entry point: `tellStory`.
 *
 * Invariant: the same commands give the same text, so a change of the protocol shows as a diff.
 */

export { StoryError } from './story-error.ts';
export { StoryFormatter } from './story-formatter.ts';
export { scenarioOfStory, tellStory } from './tell-story.ts';
