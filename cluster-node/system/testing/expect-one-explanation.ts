import { expect } from 'vitest';
import { explanationForms, type Operation, operationOfRow } from '#checker';
import { hasOrderWithOthersFree } from '#checker/testing';
import { findings } from '#harness/judge/testing';
import { factsOfAGoodRun } from '../../../harness/judge/testing/facts-of-a-good-run.ts';
import type { ConvictedRun } from './convicted-runs.ts';

/**
 * Expects that the first violation in the summary, the page and the minimal history of an invalid run show the same contradiction, and that
 * trying every order confirms it.
 */
export function expectOneExplanation({ name, history, verdict }: ConvictedRun): void {
  const facts = factsOfAGoodRun({ verdicts: [{ checker: 'linearizability', verdict }] });
  // The first sentence of the summary names the anomaly. The positions follow under "Violations found".
  const sentence = findings(facts).find((found) => found.verdict === 'invalid')?.sentence ?? '';
  const named = positionsIn(sentence);
  const { html, minimal } = explanationForms(verdict.explanations ?? []) ?? { html: '', minimal: [] };

  // The page shows the same sentence, and marks the same operations in its table.
  const page = plainText(html);
  expect(`linearizability: ${/<p class="lead">(.*?)<\/p>/.exec(page)?.[1]}`, name).toBe(sentence);
  const [section = ''] = page.split('</section>');
  const rows = [
    ...section.matchAll(/<tr><td>[^\n]*?<\/td><td>process \d+[^\n]*?<\/td><td>(\d+)[^\n]*?<td>([^<]*)<\/td><\/tr>/g),
  ];
  const marked = rows.filter(([, , why]) => why === 'cannot be left out').map(([, position]) => Number(position));
  expect(marked, name).toEqual(ascending(named));

  // The minimal history has the operations of the page. It is illegal, and every named operation is needed to make it illegal.
  const all = Array.from({ length: history.size }, (_, row) => operationOfRow(history, row));
  const few = all.filter(({ invokeIndex }) => positionsOfInvocations(minimal).includes(invokeIndex));
  expect(
    few.map(({ invokeIndex }) => invokeIndex),
    name,
  ).toEqual(rows.map(([, position]) => Number(position)));
  const hasOrder = (operations: readonly Operation[]): boolean =>
    hasOrderWithOthersFree(operations, new Set(operations.filter(({ type }) => type === 'ok')), 'register');
  expect(hasOrder(few), `${name}: the minimal history is illegal`).toBe(false);
  const needed = few.filter((operation) => hasOrder(few.filter((each) => each !== operation)));
  expect(
    needed.map(({ invokeIndex }) => invokeIndex),
    name,
  ).toEqual(ascending(named));

  // These operations have no legal order, whatever the others did. Removing any one of them makes them legal.
  const key = few[0]?.key;
  const ofKey = all.filter((each) => each.key === key);
  const contradicting = ofKey.filter(({ invokeIndex }) => named.includes(invokeIndex));
  const hasOrderOf = (required: readonly Operation[]): boolean =>
    hasOrderWithOthersFree(ofKey, new Set(required), 'register');
  expect(hasOrderOf(contradicting), `${name}: ${sentence}`).toBe(false);
  for (const operation of contradicting) {
    expect(hasOrderOf(contradicting.filter((each) => each !== operation)), `${name}: ${sentence}`).toBe(true);
  }

  // A write observes nothing, so the sentence must start with an operation that observed a value.
  expect(ofKey.find(({ invokeIndex }) => invokeIndex === named[0])?.f, sentence).not.toBe('write');
}

/** The positions at which the operations in a sentence were invoked, in the order of the sentence. */
function positionsIn(sentence: string): readonly number[] {
  return [...sentence.matchAll(/\(position (\d+)/g)].map(([, position]) => Number(position));
}

function positionsOfInvocations(lines: readonly string[]): readonly number[] {
  return lines.flatMap((line) => {
    const event: unknown = JSON.parse(line);
    const isInvocation =
      typeof event === 'object' && event !== null && 'type' in event && event.type === 'invoke' && 'index' in event;
    return isInvocation ? [Number(event.index)] : [];
  });
}

function plainText(html: string): string {
  return html.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
}

function ascending(positions: readonly number[]): readonly number[] {
  return positions.toSorted((one, other) => one - other);
}
