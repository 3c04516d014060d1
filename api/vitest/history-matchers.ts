import { type AnyModel, checkHistory, explanationForms, type HistoryEvent, type HistoryVerdict } from '#checker';
import { oneScreen, shellQuoted } from '#foundation';

/** Additional matchers for `expect(events)`. The events are those that `checkHistory` takes. */
export type HistoryMatchers<Result> = Readonly<{
  /** `model`: one of `historyModels`, or a result of `defineModel`. Default: inferred from the operations. */
  toBeLinearizable(model?: AnyModel | string, options?: Start): Result;
  /** Checks transactions against a consistency model, one of `consistencyModels`. */
  toSatisfyConsistency(model: string): Result;
}>;

/** `initial`: the first value of all registers, or a map with that of each key. */
type Start = Readonly<{ initial?: unknown }>;

type Matched = Readonly<{ pass: boolean; message: () => string }>;

export const historyMatchers = {
  toBeLinearizable: (events: readonly HistoryEvent[], model?: AnyModel | string, { initial }: Start = {}): Matched =>
    matched(
      checkHistory(events, { model, initial, explain: true }),
      (model === undefined ? '' : ` --model ${typeof model === 'string' ? shellQuoted(model) : 'MODEL_FILE'}`) +
        (initial === undefined ? '' : ` --initial ${shellQuoted(JSON.stringify(initial))}`),
    ),
  toSatisfyConsistency: (events: readonly HistoryEvent[], consistency: string): Matched =>
    matched(checkHistory(events, { consistency, explain: true }), ` --consistency ${shellQuoted(consistency)}`),
} as const;

/** A history that could not be decided matches neither `expect` nor `expect(…).not`. `options`: those of `check`. */
function matched(verdict: HistoryVerdict, options: string): Matched {
  if (verdict.kind === 'unknown') throw new Error(`The history could not be checked: ${verdict.reasons.join(' ')}`);
  const { kind, model, evidence, explanations = [] } = verdict;
  const minimal = explanationForms(explanations)?.minimal ?? [];
  return {
    pass: kind === 'valid',
    message: () =>
      kind === 'valid'
        ? `The history is valid as ${model}, but should not be.`
        : invalidText(`The history is invalid as ${model}:`, evidence, checkCommand(minimal, options)),
  };
}

/** The command has a line for each event, and is never cut. */
function invalidText(head: string, evidence: readonly string[], command: string | null): string {
  const told = oneScreen([[{ items: [head] }, { items: evidence.map((sentence) => `  - ${sentence}`), itemsMin: 1 }]]);
  if (command === null) return told.trimEnd();
  return `${told}\nThis command checks a minimal set of operations that shows the violation.\nReproduce: ${command}`;
}

/** A shell command that checks `lines`. Null: there are none. */
function checkCommand(lines: readonly string[], options: string): string | null {
  if (lines.length === 0) return null;
  return [`npx ballotproof check${options} /dev/stdin <<'END'`, ...lines.map((line) => line.trimEnd()), 'END'].join(
    '\n',
  );
}
