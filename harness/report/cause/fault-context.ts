import { counted } from '#foundation';
import { type AddedFacts, purposeWords, type WindowFacts, windowStartMs } from '#harness/judge';
import { faultWords } from '../page/fault-words.ts';
import type { Moment, Span } from './moment.ts';

/** The faults that were in force during a moment, or during one of its operations. If there were none, the last one before it. */
export function faultsAround(
  moment: Moment,
  windows: readonly WindowFacts[],
): Readonly<{ around: readonly WindowFacts[]; isBefore: boolean }> {
  const spans: readonly Span[] = [
    moment,
    ...moment.operations.map(({ invokeNs, completeNs }) => ({
      fromMs: invokeNs / 1e6,
      toMs: (completeNs ?? invokeNs) / 1e6,
    })),
  ];
  const possible = windows.filter(mayHaveHit);
  const around = possible.filter(({ startMs, injectedMs, endMs, isAtPlace }) =>
    spans.some(({ fromMs, toMs }) => (isAtPlace === true ? startMs : injectedMs) <= toMs && endMs >= fromMs),
  );
  if (around.length > 0) return { around, isBefore: false };
  const earlier = possible
    .filter(({ endMs }) => endMs < moment.fromMs)
    .toSorted((one, other) => one.endMs - other.endMs);
  return { around: earlier.slice(-1), isBefore: true };
}

/** A fault that waits for a system call has done nothing unless that came. */
export function mayHaveHit({ outcome, hitsCalls }: WindowFacts): boolean {
  return outcome !== 'no-target' && (hitsCalls !== true || outcome === 'effective');
}

/**
 * The faults of a run that went wrong: those that are needed, and all others around its moment. `needed`: the windows that `shrink` has shown to be
 * needed; null: the run is not a result of `shrink`. `holds`: the thread delays of `--races` in words, which count as window 0. `added`:
 * the faults that are no steps of the schedule.
 */
export function faultContext(
  windows: readonly WindowFacts[],
  moment: Moment | null,
  needed: readonly number[] | null,
  holds: string | null = null,
  added: readonly AddedFacts[] = [],
): readonly string[] {
  const ofHolds =
    holds === null
      ? []
      : [
          needed?.includes(0) === true
            ? `Needed: ${holds}. Without them, the violation did not come back during shrinking.`
            : `The run had ${holds}.`,
        ];
  if (windows.length === 0 && holds !== null) return ofHolds;
  if (windows.length === 0)
    return [needed === null ? 'The run had no faults.' : 'Shrinking has shown that no fault is needed.'];
  const shown = windows.filter(({ number }) => needed?.includes(number));
  return [
    ...ofHolds,
    ...shown.map(
      (window) => `Needed: ${windowText(window)}. Without it, the violation did not come back during shrinking.`,
    ),
    ...(moment === null ? addedSentences(added) : timeSentences(moment, windows, shown, added)),
  ];
}

function timeSentences(
  moment: Moment,
  windows: readonly WindowFacts[],
  needed: readonly WindowFacts[],
  added: readonly AddedFacts[],
): readonly string[] {
  const { fromMs, toMs } = moment;
  const subject =
    moment.isOfOperation === true ? 'Its operation ran' : moment.isLasting === true ? 'It began' : 'It happened';
  const when = `${subject} ${seconds(fromMs) === seconds(toMs) ? `at ${seconds(fromMs)}` : `between ${seconds(fromMs)} and ${seconds(toMs)}`}`;
  const { around, isBefore } = faultsAround(moment, windows);
  // Only a later check has missed the work of the operation, so any fault until then may have destroyed it.
  const later = windows.filter(
    (window) => moment.isOfOperation === true && mayHaveHit(window) && window.endMs >= toMs && !around.includes(window),
  );
  const earlier = added.filter(({ injectedMs }) => moment.isOfOperation === true || injectedMs <= toMs);
  const [latest, [window]] = [earlier.at(-1), around];
  if (isBefore && later.length === 0) {
    if (latest === undefined || latest.injectedMs > toMs || latest.injectedMs < (window?.endMs ?? 0))
      return [
        `${when}, ${window === undefined ? 'before the first fault' : `after ${windowText(window)}`}.`,
        ...addedSentences(earlier),
      ];
    const relation = latest.injectedMs > fromMs ? 'around' : latest.endMs > toMs ? 'during' : 'after';
    return [
      `${when}, ${relation} a fault that the run itself had added ${purposeWords[latest.purpose]}: ${addedText(latest)}.`,
      ...addedSentences(earlier.slice(0, -1), 'Before that, the run'),
      ...(window === undefined ? [] : [`The last fault of the schedule was ${windowText(window)}.`]),
    ];
  }
  const others = [...around, ...later].filter((window) => !needed.includes(window));
  if (others.length === 0) return [`${when}.`, ...addedSentences(earlier)];
  const doubt = others.length === 1 ? 'whether this fault matters' : 'which of these faults matter';
  const harm = later.length === 0 ? '' : ', and a later fault may have undone it';
  // A screen cuts the end of a long list.
  return [...addedSentences(earlier), `${when}${harm}. One run does not show ${doubt}:`, ...others.map(windowText)];
}

/** One sentence for each purpose. */
function addedSentences(added: readonly AddedFacts[], subject = 'The run itself'): readonly string[] {
  return [...Map.groupBy(added, ({ purpose }) => purpose)].flatMap(([purpose, all]) =>
    all.slice(-1).map((last) => {
      const what = `${counted(all.length, 'fault')} ${purposeWords[purpose]}${all.length === 1 ? ':' : '. The last was'}`;
      return `${subject} added ${what} ${addedText(last)}.`;
    }),
  );
}

function addedText(added: AddedFacts): string {
  return `${faultWords(added)}, ${seconds(added.injectedMs)} to ${seconds(added.endMs)}`;
}

/** A crash is armed some time before it hits. */
function windowText(window: WindowFacts): string {
  const fromMs = window.isAtPlace === true ? window.startMs : windowStartMs(window);
  const armed =
    window.kind === 'crash' && window.isAtPlace !== true && window.injectedMs < window.startMs
      ? `armed at ${seconds(window.injectedMs)}, `
      : '';
  return `window ${window.number} (${faultWords(window)}, ${armed}${seconds(fromMs)} to ${seconds(window.endMs)})`;
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}
