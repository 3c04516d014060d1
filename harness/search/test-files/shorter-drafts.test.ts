import { expect, test } from 'vitest';
import { shorterDrafts } from './shorter-drafts.ts';

test('a draft loses a kind of fault, a half, a step or rounds, and keeps a step', () => {
  const shorter = (faults: readonly string[], rounds: number): readonly string[] =>
    shorterDrafts({ system: 'kv.yaml', steps: faults.map((fault) => ({ fault })), rounds }).map(
      (draft) => `${draft.rounds} x ${draft.steps.map(({ fault }) => fault).join(' ')}`,
    );
  expect(shorter(['kill@n1', 'pause', 'kill@n2'], 3)).toEqual([
    '3 x pause',
    '3 x kill@n1 kill@n2',
    '3 x kill@n1 pause',
    '3 x kill@n2',
    '3 x pause kill@n2',
    '1 x kill@n1 pause kill@n2',
  ]);
  expect(shorter(['kill'], 1)).toEqual([]);
});
