import type { RunFacts, WindowFacts } from '../../judge/run-facts.ts';
import { windowStartMs } from '../window-start.ts';
import { faultWords } from './fault-words.ts';
import type { PageData } from './page-data.ts';

type Span = Readonly<{ fromMs: number; toMs: number }>;

/** Summarizes an invalid run: whether clients were harmed, and the instance at fault. */
export function violationContext({ verdicts, system }: RunFacts): readonly string[] {
  const [history] = verdicts;
  return [
    clientSentences[history?.verdict.kind ?? 'unknown'],
    ...(system.violation === null
      ? []
      : [`Protocol: the first violation is in instance ${system.violation.instance}. Its votes are below.`]),
  ];
}

/**
 * The faults of an invalid run: those that are needed, and others that were active at the time of the violation. `needed`: the windows
 * that `shrink` has shown to be needed; null: the run is not a result of `shrink`.
 */
export function faultContext(
  { alarms, windows }: RunFacts,
  operations: Pick<PageData['operations'], 'startMs' | 'isBlamed'>,
  needed: readonly number[] | null,
): readonly string[] {
  if (windows.length === 0)
    return [needed === null ? 'The run had no faults.' : 'Shrinking has shown that no fault is needed.'];
  const span = blamedSpan(operations) ?? alarmSpan(alarms);
  const shown = windows.filter(({ number }) => needed?.includes(number));
  return [
    ...shown.map(
      (window) => `Needed: ${windowText(window)}. Without it, the violation did not come back during shrinking.`,
    ),
    ...(span === null ? [] : [timeSentence(span, windows, shown)]),
  ];
}

const clientSentences = {
  invalid: 'Clients: some got answers that contradict each other. These operations are below.',
  valid: 'Clients: no operation shows a violation. The violation was detected inside the nodes.',
  unknown: 'Clients: the checker could not decide whether their answers were right.',
} as const;

function blamedSpan({ startMs, isBlamed }: Pick<PageData['operations'], 'startMs' | 'isBlamed'>): Span | null {
  const times = startMs.filter((_, at) => isBlamed[at] === 1);
  return times.length === 0 ? null : { fromMs: Math.min(...times), toMs: Math.max(...times) };
}

/** Alarms of simulated nodes end with their time. */
function alarmSpan(alarms: RunFacts['alarms']): Span | null {
  const times = alarms.flatMap(({ message }) => /\(at ([\d.]+) s\)/.exec(message)?.[1] ?? []).map(Number);
  const atMs = Math.min(...times) * 1000;
  return times.length === 0 ? null : { fromMs: atMs, toMs: atMs };
}

function timeSentence({ fromMs, toMs }: Span, windows: readonly WindowFacts[], needed: readonly WindowFacts[]): string {
  const when = fromMs === toMs ? `at ${seconds(fromMs)}` : `between ${seconds(fromMs)} and ${seconds(toMs)}`;
  const around = windows.filter(({ startMs, injectedMs = startMs, endMs }) => injectedMs <= toMs && endMs >= fromMs);
  if (around.length === 0) {
    const before = windows.findLast(({ endMs }) => endMs < fromMs);
    return `The violation was ${when}, ${before === undefined ? 'before the first window' : `after ${windowText(before)}`}.`;
  }
  const ended = around.every(({ endMs }) => endMs < toMs)
    ? ' Healing began before the last operation of the violation.'
    : '';
  const early = around
    .filter((window) => windowStartMs(window) > fromMs)
    .flatMap(({ number, injectedMs }) =>
      injectedMs === undefined || injectedMs > fromMs
        ? []
        : [` The injection of window ${number} began at ${seconds(injectedMs)}.`],
    )
    .join('');
  const others = around.filter((window) => !needed.includes(window));
  if (others.length === 0) return `The violation was ${when}.${early}${ended}`;
  return `The violation was ${when}. Active at the time: ${others.map(windowText).join(' and ')}.${early}${ended} One run does not show whether a fault is the cause.`;
}

function windowText(window: WindowFacts): string {
  return `window ${window.number} (${faultWords(window)}, ${seconds(windowStartMs(window))} to ${seconds(window.endMs)})`;
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}
