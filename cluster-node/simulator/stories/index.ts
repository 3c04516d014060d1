export { StoryError } from './story-error.ts';
export { StoryFormatter } from './story-formatter.ts';
export { scenarioOfStory, tellStory } from './tell-story.ts';
