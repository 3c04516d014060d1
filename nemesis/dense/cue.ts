import { suggestion } from '#foundation';
import type { Exchange, NodesInRoles } from '#interfaces';
import { FaultPlanError } from '../fault-plan-error.ts';
import type { Schedule } from '../fault-schedule.ts';
import { nodesCalled, parseExchange } from './answers.ts';
import type { EpisodeEntry } from './episode-list.ts';

/** The events that a fault can wait for, with their words in reports. */
export const cueTexts = {
  'leader-change': 'became the leader',
  write: 'acknowledged a write',
  start: 'started',
  sync: 'began a sync',
  rename: 'renamed a file',
  'log-line': 'wrote a rare line',
  answer: 'had a request answered',
  function: 'entered the function',
} as const;

export type CueKind = keyof typeof cueTexts;

/** The event that a fault waits for. If it does not come within `withinMs`, the fault is injected without it. Plain data. */
export type Cue = Readonly<{
  on: CueKind;
  /** The node on which it has to happen; absent: any. */
  at?: string;
  /** The only nodes whose events count; absent: all. */
  among?: readonly string[];
  /** Whether an answer is an event of the node that has sent it, and not of the node that has asked (default: false). */
  isOfCallee?: boolean;
  /** A text that the line has to contain; absent: any rare line. Or the name of the function, or an `exchangeText`. */
  text?: string;
  /** 1: the first such event. */
  nth: number;
  withinMs: number;
  /** The time from the event to the fault. */
  afterMs: number;
}>;

/** How a wait ended. `node` null: the event did not come. `name`: that of the function. `exchange`: what was answered. */
export type CueOutcome = Readonly<{
  on: CueKind;
  node: string | null;
  waitedMs: number;
  name?: string;
  exchange?: Exchange;
}>;

/** The value of `--when`. `isMixed`: it has `any`, so the faults also come in episodes, and not all of them wait. */
export type When = Readonly<{
  events: readonly Pick<Cue, 'on' | 'text'>[];
  isMixed: boolean;
  /** The value of `--episodes`; absent: they are drawn. */
  episodes?: readonly EpisodeEntry[];
}>;

/** `obstacles`: why an event cannot be seen in this run. `cluster`: has the names that an event may use. @throws FaultPlanError */
export function parseWhen(
  text: string,
  obstacles: Readonly<Partial<Record<CueKind, string>>>,
  cluster?: NodesInRoles,
): When {
  const kinds = Object.keys(cueTexts) as readonly CueKind[];
  const entries = text.split(',').map((entry) => entry.trim());
  const events = entries.flatMap((entry): When['events'] => {
    if (entry === 'any')
      return kinds
        .filter((on) => on !== 'function' && on !== 'answer' && obstacles[on] === undefined)
        .map((on) => ({ on }));
    const [, word = '', line] = /^([^=]*)(?:=(.*))?$/s.exec(entry) ?? [];
    const on = kinds.find((kind) => kind === word);
    if (on === undefined) throw new FaultPlanError(`unknown event "${word}"; ${suggestion(word, [...kinds, 'any'])}`);
    if (obstacles[on] !== undefined) throw new FaultPlanError(`"${on}" ${obstacles[on]}.`);
    if (on === 'function' && (line ?? '') === '') throw new FaultPlanError(`"${entry}": write function=NAME.`);
    if (line === undefined) return [{ on }];
    const exchange = on === 'answer' ? parseExchange(line) : undefined;
    if (exchange && cluster) for (const name of [exchange.caller, exchange.callee]) nodesCalled(name, cluster);
    if (exchange === null)
      throw new FaultPlanError(`"${entry}": name who asks whom, as in answer=worker>db or answer=worker>db:insert.`);
    if (!['log-line', 'function', 'answer'].includes(on) || line === '')
      throw new FaultPlanError(`"${entry}": only log-line takes =TEXT, with a text.`);
    return [{ on, text: line }];
  });
  return { events, isMixed: entries.includes('any') };
}

/** The entries of `--when`. */
export function awaitedEvents(schedule: Schedule): readonly string[] {
  return schedule.kind === 'dense' ? [...new Set(schedule.when.split(',').map((entry) => entry.trim()))] : [];
}

/** The functions that `--when` names. */
export function namedFunctions(schedule: Schedule): readonly string[] {
  return awaitedEvents(schedule).flatMap((entry) => /^function=(.+)$/s.exec(entry)?.[1] ?? []);
}
