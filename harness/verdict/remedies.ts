import type { AnswerPart } from '#foundation';
import { remedyTable } from './remedy-table.ts';

/** The part of an answer that says what to do about `unknown`. `reasons` has the main one first. It is empty if none has a remedy. */
export function remedyPart(verdict: string, ...reasons: readonly string[]): AnswerPart {
  const remedies = verdict === 'unknown' ? reasons.flatMap((reason) => remedyOf(reason) ?? []) : [];
  return { label: 'To do', items: remedies.slice(0, 1) };
}

/**
 * What to do about a reason for `unknown`, as plain text. It goes by the words, because stored runs and other processes pass on only the
 * sentence. If several messages fit, the one with the most text counts. Null: the table has none.
 */
export function remedyOf(reason: string): string | null {
  const fitting = remedyTable.flatMap(({ isGeneral = false, rows }) =>
    rows.flatMap(([messages, remedy]) =>
      messages
        .filter((message) => hasInOrder(reason, message.split('…')))
        .map(({ length }) => ({ isGeneral, length, remedy })),
    ),
  );
  const [best] = fitting.toSorted(
    (one, other) => Number(one.isGeneral) - Number(other.isGeneral) || other.length - one.length,
  );
  return best?.remedy.replaceAll(/`(--[^`]*)`/g, '$1').replaceAll('`', '"') ?? null;
}

function hasInOrder(text: string, [piece, ...others]: readonly string[]): boolean {
  if (piece === undefined) return true;
  const at = text.indexOf(piece);
  return at !== -1 && hasInOrder(text.slice(at + piece.length), others);
}
