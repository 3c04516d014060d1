import { type AnyModel, checkHistory, explanationForms, type HistoryEvent, type HistoryVerdict } from '#checker';
import { shellQuoted } from '#foundation';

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
        : [
            `The history is invalid as ${model}:`,
            ...evidence.map((sentence) => `  - ${sentence}`),
            ...(minimal.length === 0
              ? []
              : [
                  '',
                  'A minimal set of operations that shows the violation, and the command to check it:',
                  ...repeated(minimal, options),
                ]),
          ].join('\n'),
  };
}

/** A shell command that checks `lines`. */
function repeated(lines: readonly string[], options: string): readonly string[] {
  return [`npx ballotproof check${options} /dev/stdin <<'END'`, ...lines.map((line) => line.trimEnd()), 'END'];
}
