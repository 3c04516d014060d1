import { nearestWord } from '#foundation';
import { parseOpening } from './opening.ts';
import { type Blanks, blanks, type Query, type StoryCommand, stepMs, storyCommands } from './story-commands.ts';
import { StoryError } from './story-error.ts';
import type { StoryPlan } from './story-plan.ts';

/** The time of a command, and its additional output. */
export type Moment = Readonly<{ atMs: number; query: Query | null }>;

/** Parses the commands of a story. @throws StoryError for an unknown command or a missing one */
export function parseCommands(commands: readonly string[]): Readonly<{ plan: StoryPlan; moments: readonly Moment[] }> {
  const [opening = '', ...rest] = commands;
  const plan = parseOpening(opening);
  plan.wait(stepMs);
  const moments: Moment[] = [{ atMs: 0, query: null }];
  for (const command of rest) {
    const { sentence, words } = parseCommand(command);
    if (words.NODE !== '' && !plan.nodes.includes(words.NODE)) throw new StoryError(`unknown node "${words.NODE}"`);
    const { apply, durationMs = stepMs, query = null } = sentence;
    moments.push({ atMs: plan.nowMs, query });
    apply?.(plan, words);
    plan.wait(typeof durationMs === 'number' ? durationMs : durationMs(words));
  }
  const end = moments.findIndex(({ query }) => query === 'end');
  if (end === -1 || end < moments.length - 1) throw new StoryError('a story must end with "how does it end?"');
  return { plan, moments };
}

type ParsedCommand = Readonly<{ sentence: StoryCommand; words: Blanks }>;

function parseCommand(command: string): ParsedCommand {
  for (const { sentence, pattern } of patterns) {
    const found = pattern.exec(command);
    if (found !== null) return { sentence, words: { ...emptyBlanks, ...found.groups } };
  }
  const near = nearestWord(command, Object.keys(storyCommands));
  throw new StoryError(`unknown command "${command}"; did you mean "${near}"?`);
}

/** Longer forms first: `lose no more MESSAGES` before `lose MESSAGES`. */
const patterns = Object.entries(storyCommands)
  .toSorted(([one], [other]) => other.length - one.length)
  .map(([form, sentence]) => ({ sentence, pattern: patternOf(form) }));

const emptyBlanks: Blanks = { NODE: '', CLIENT: '', KIND: '', KEY: '', VALUE: '', MESSAGES: '', NUMBER: '' };

function patternOf(form: string): RegExp {
  const source = Object.entries(blanks).reduce(
    (text, [name, blank]) => text.replace(new RegExp(`\\b${name}\\b`), () => `(?<${name}>${blank})`),
    form.replace('?', String.raw`\?`),
  );
  return new RegExp(`^${source}$`);
}
