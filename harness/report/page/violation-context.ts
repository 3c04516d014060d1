import type { RunFacts, WindowFacts } from '../../judge/run-facts.ts';
import { faultWords } from './fault-words.ts';
import type { PageData } from './page-data.ts';

type Span = Readonly<{ fromMs: number; toMs: number }>;

/** Summarizes an invalid run: whether clients were harmed, the instance at fault, and the faults at that time. */
export function violationContext(
  { verdicts, alarms, windows, system }: RunFacts,
  operations: Pick<PageData['operations'], 'startMs' | 'isBlamed'>,
): readonly string[] {
  const span = blamedSpan(operations) ?? alarmSpan(alarms);
  const [history] = verdicts;
  return [
    clientSentences[history?.verdict.kind ?? 'unknown'],
    ...(system.violation === null
      ? []
      : [`Protocol: the first violation is in instance ${system.violation.instance}. Its votes are below.`]),
    ...(span === null ? [] : [faultSentence(span, windows)]),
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

function faultSentence({ fromMs, toMs }: Span, windows: readonly WindowFacts[]): string {
  const when = fromMs === toMs ? `at ${seconds(fromMs)}` : `between ${seconds(fromMs)} and ${seconds(toMs)}`;
  const around = windows.filter(({ startMs, endMs }) => startMs <= toMs && endMs >= fromMs);
  const ended = around.every(({ endMs }) => endMs < toMs)
    ? ' Healing began before the last operation of the violation.'
    : '';
  if (around.length > 0)
    return `Fault: the violation was ${when}. Active at the time: ${around.map(windowText).join(' and ')}.${ended} One run does not show whether a fault is the cause.`;
  const before = windows.findLast(({ endMs }) => endMs < fromMs);
  return `Fault: the violation was ${when}, ${before === undefined ? 'before the first window' : `after ${windowText(before)}`}.`;
}

function windowText(window: WindowFacts): string {
  return `window ${window.number} (${faultWords(window)}, ${seconds(window.startMs)} to ${seconds(window.endMs)})`;
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}
