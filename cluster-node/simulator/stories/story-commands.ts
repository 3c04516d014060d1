import type { MessageRule } from '../scenario/index.ts';
import { parseMessagePhrase } from './message-phrase.ts';
import type { StoryPlan } from './story-plan.ts';
import { valueIn } from './value-phrase.ts';

/** Additional output of a command: the state of each node, or the result of the run. */
export type Query = 'state' | 'end';

/** A placeholder in the form of a command. */
export type Blank = 'NODE' | 'CLIENT' | 'KIND' | 'KEY' | 'VALUE' | 'MESSAGES' | 'NUMBER';

/** The values of the placeholders in a command. Empty for placeholders that its form does not have. */
export type Blanks = Readonly<Record<Blank, string>>;

/** The regular expression for each placeholder. */
export const blanks: Blanks = {
  NODE: String.raw`\w+`,
  CLIENT: String.raw`c\d+`,
  KIND: 'classic|fast',
  KEY: String.raw`\w+`,
  VALUE: String.raw`\S+`,
  /** Parsed by `parseMessagePhrase`. */
  MESSAGES: '.+',
  NUMBER: String.raw`\d+(?:\.\d+)?`,
};

/** The effect of a command. */
export type StoryCommand = Readonly<{
  /** Adds it to the plan. */
  apply?: (plan: StoryPlan, blanks: Blanks) => void;
  /** Time until the next command. */
  durationMs?: number | ((blanks: Blanks) => number);
  query?: Query;
}>;

/** Long enough for all effects of a command. */
export const stepMs = 20;
/** Commands that only prepare the next one take effect right before it. */
const preparationMs = 1;

/** All commands that may follow the first one, by form. */
export const storyCommands: Readonly<Record<string, StoryCommand>> = {
  'CLIENT asks NODE to write KEY = VALUE': {
    apply: (plan, { CLIENT, NODE, KEY, VALUE }) =>
      plan.operation({ client: numberOf(CLIENT), node: NODE, f: 'write', key: KEY, value: valueIn(VALUE) }),
  },
  'CLIENT asks NODE to read KEY': {
    apply: (plan, { CLIENT, NODE, KEY }) =>
      plan.operation({ client: numberOf(CLIENT), node: NODE, f: 'read', key: KEY, value: null }),
  },
  'CLIENT asks NODE again': { apply: (plan, { CLIENT, NODE }) => plan.retries(numberOf(CLIENT), NODE) },

  'NODE begins a KIND round': {
    apply: (plan, { NODE, KIND }) =>
      plan.once((atMs) => ({
        atMs,
        kind: 'begin-round',
        node: NODE,
        roundKind: KIND === 'fast' ? 'fast' : 'classic',
      })),
  },
  'NODE goes on by itself': {
    apply: (plan, { NODE }) => plan.once((atMs) => ({ atMs, kind: 'let-go', node: NODE })),
  },

  'lose MESSAGES': ruled('lose', () => ({ kind: 'drop' })),
  'lose no more MESSAGES': { apply: (plan, { MESSAGES }) => plan.ends(`lose ${MESSAGES}`), durationMs: preparationMs },
  'let MESSAGES pass': ruled('let', () => ({ kind: 'pass' })),
  'repeat MESSAGES': ruled('repeat', () => ({ kind: 'repeat', afterMs: 2 })),
  'hold MESSAGES': ruled('hold', (untilMs) => ({ kind: 'hold', untilMs })),
  'release MESSAGES': { apply: (plan, { MESSAGES }) => plan.ends(`hold ${MESSAGES}`) },
  'cut NODE off': {
    apply: (plan, { NODE }) =>
      plan.begins(`cut ${NODE}`, (span) => ({ ...span, kind: 'isolate', node: NODE, direction: 'both' })),
    durationMs: preparationMs,
  },
  'reconnect NODE': { apply: (plan, { NODE }) => plan.ends(`cut ${NODE}`) },

  'crash NODE': {
    apply: (plan, { NODE }) => plan.begins(`crash ${NODE}`, (span) => ({ ...span, kind: 'crash', nodes: [NODE] })),
  },
  'crash NODE in its next write, with NUMBER % of it on disk': {
    apply: (plan, { NODE, NUMBER }) =>
      plan.begins(`crash ${NODE}`, (span) => ({
        ...span,
        kind: 'crash',
        nodes: [NODE],
        during: 'append',
        keeps: Number(NUMBER) / 100,
      })),
    durationMs: preparationMs,
  },
  'the next sync of NODE fails': {
    apply: (plan, { NODE }) => plan.begins(`crash ${NODE}`, (span) => ({ ...span, kind: 'failed-sync', node: NODE })),
    durationMs: preparationMs,
  },
  'restart NODE': { apply: (plan, { NODE }) => plan.ends(`crash ${NODE}`) },
  'pause NODE': {
    apply: (plan, { NODE }) => plan.begins(`pause ${NODE}`, (span) => ({ ...span, kind: 'pause', node: NODE })),
  },
  'resume NODE': { apply: (plan, { NODE }) => plan.ends(`pause ${NODE}`) },
  'the clock of NODE runs at NUMBER': {
    apply: (plan, { NODE, NUMBER }) =>
      plan.begins(`clock ${NODE}`, (span) => ({ ...span, kind: 'clock', nodes: [NODE], rate: Number(NUMBER) })),
    durationMs: preparationMs,
  },
  'the wall clock of NODE is set back by NUMBER ms': {
    apply: (plan, { NODE, NUMBER }) =>
      plan.begins(`clock ${NODE}`, (span) => ({
        ...span,
        kind: 'clock',
        nodes: [NODE],
        wallOffsetMs: -Number(NUMBER),
      })),
    durationMs: preparationMs,
  },

  'wait NUMBER ms': { durationMs: ({ NUMBER }) => Number(NUMBER) },
  'what does each node hold?': { durationMs: 0, query: 'state' },
  'how does it end?': { durationMs: 0, query: 'end' },
};

/** A rule for messages that applies until another command ends it. */
function ruled(verb: string, action: (untilMs: number) => MessageRule['action']): StoryCommand {
  return {
    apply: (plan, { MESSAGES }) => plan.rules(`${verb} ${MESSAGES}`, parseMessagePhrase(MESSAGES, plan.nodes), action),
    durationMs: preparationMs,
  };
}

function numberOf(client: string): number {
  return Number(client.slice(1));
}
