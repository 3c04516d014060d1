import type { Draft } from './drafts-of-run.ts';
import { noFault } from './test-file.ts';
import { withoutEmptySteps } from './written-steps.ts';

/** The draft with fewer steps or rounds. Without all steps of one kind of fault comes first, because a bug often needs one kind. Pure. */
export function shorterDrafts(draft: Draft): readonly Draft[] {
  const { steps, rounds } = draft;
  const kinds = steps.map(({ fault }) => fault.split('@')[0]);
  const live = [...steps.keys()].filter((index) => kinds[index] !== noFault);
  const half = Math.ceil(live.length / 2);
  const dropped = [
    ...[...new Set(kinds.toReversed())].map((kind) => live.filter((index) => kinds[index] === kind)),
    live.slice(half),
    live.slice(0, half),
    ...live.toReversed().map((index) => [index]),
  ].filter(({ length }) => length > 0 && length < live.length);
  const shorter = [
    ...dropped.map((indexes) => ({
      ...draft,
      steps: withoutEmptySteps(
        steps.map((step, index) => (indexes.includes(index) ? { ...step, fault: noFault } : step)),
      ),
    })),
    ...(rounds !== undefined && rounds > 1 ? [{ ...draft, rounds: Math.floor(rounds / 2) }] : []),
  ];
  return [...new Map(shorter.map((one) => [JSON.stringify(one), one])).values()];
}
