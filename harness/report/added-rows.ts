import { type AddedFacts, purposeWords } from '#harness/judge';
import type { SystemTable } from '#interfaces';
import { faultWords } from './page/fault-words.ts';

/** The faults that a run has added to its schedule. With more than `singleRowsMax`, equal ones share a row. Null: there are none. */
export function addedTable(added: readonly AddedFacts[], singleRowsMax = 12): SystemTable | null {
  if (added.length === 0) return null;
  const words = (one: AddedFacts): string => `${faultWords(one)}${one.error === undefined ? '' : ` (${one.error})`}`;
  const keyOf = (one: AddedFacts, at: number): string | number =>
    added.length <= singleRowsMax ? at : `${one.purpose} ${words(one)}`;
  const rows = [...Map.groupBy(added, keyOf).values()].flatMap(([first, ...later]) => {
    if (first === undefined) return [];
    const { endMs } = later.at(-1) ?? first;
    const longestMs = Math.max(...[first, ...later].map((one) => one.endMs - one.injectedMs));
    const times = [first.injectedMs, endMs].map((ms) => (ms / 1000).toFixed(2));
    return [[...times, 1 + later.length, Math.ceil(longestMs), words(first), purposeWords[first.purpose]]];
  });
  return {
    heading: 'Faults that the run has added',
    rows: [['from s', 'to s', 'times', 'longest ms', 'fault', 'purpose'], ...rows],
  };
}
