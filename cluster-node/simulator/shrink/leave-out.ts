import type { SimScenario } from '../scenario/index.ts';
import type { ScenarioTrials } from './trials.ts';

/** Accessors for a list in a scenario: one reads it, the other returns a copy of the scenario with a new list. */
export type ListInScenario<Item> = Readonly<{
  of: (scenario: SimScenario) => readonly Item[];
  with: (scenario: SimScenario, items: readonly Item[]) => SimScenario;
}>;

/**
 * Removes all items from a list that the failure does not need: halves, then quarters, down to single items, until
 * every item is necessary. Zeller & Hildebrandt, Simplifying and Isolating Failure-Inducing Input, 2002 (the
 * complements of ddmin). Returns true if something was removed.
 */
export async function leaveOut<Item>(trials: ScenarioTrials, list: ListInScenario<Item>): Promise<boolean> {
  const before = list.of(trials.best).length;
  if (before === 0) return false;
  if (await trials.accepts(list.with(trials.best, []))) return true;
  let size = Math.ceil(before / 2);
  while (!trials.isOver) {
    const hasShrunk = await leaveOutChunks(trials, list, size);
    if (size === 1 && !hasShrunk) break;
    if (size > 1) size = Math.ceil(Math.min(size, list.of(trials.best).length) / 2);
  }
  return list.of(trials.best).length < before;
}

/** Starts at the end, which has more unnecessary items. */
async function leaveOutChunks<Item>(
  trials: ScenarioTrials,
  list: ListInScenario<Item>,
  size: number,
): Promise<boolean> {
  let hasShrunk = false;
  for (let end = list.of(trials.best).length; end > 0; end -= size) {
    const items = list.of(trials.best);
    const rest = [...items.slice(0, Math.max(0, end - size)), ...items.slice(end)];
    if (await trials.accepts(list.with(trials.best, rest))) hasShrunk = true;
    if (trials.isOver) break;
  }
  return hasShrunk;
}

/** The lists of a scenario. */
export const faultList: ListInScenario<SimScenario['faults'][number]> = {
  of: ({ faults }) => faults,
  with: (scenario, faults) => ({ ...scenario, faults }),
};

export const operationList: ListInScenario<SimScenario['operations'][number]> = {
  of: ({ operations }) => operations,
  with: (scenario, operations) => ({ ...scenario, operations }),
};

export const messageList: ListInScenario<SimScenario['messages'][number]> = {
  of: ({ messages }) => messages,
  with: (scenario, messages) => ({ ...scenario, messages }),
};

export const lostList: ListInScenario<string> = {
  of: ({ lostForGood }) => lostForGood,
  with: (scenario, lostForGood) => ({ ...scenario, lostForGood }),
};
