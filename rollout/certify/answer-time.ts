import { medianInterval } from '#foundation';

/** The measured and the predicted answer time of one path with one setting, in milliseconds. */
export type AnswerTime = Readonly<{
  setting: string;
  path: 'fast' | 'classic';
  /** The median of the runs, and the range of their medians. */
  medianMs: number;
  leastMs: number;
  mostMs: number;
  runs: number;
  /** Throughput with many concurrent clients. */
  writesPerSecond: Readonly<{ median: number; least: number; most: number }>;
  /** Predicted from the delays between nodes only; null if the delays are unknown. */
  predictedMs: number | null;
  /** Whether measurement and prediction differ by at most a fifth; null if there is no prediction. */
  agrees: boolean | null;
  /** Why they do not agree; null: they do, or there is no prediction. */
  reason: string | null;
}>;

export type AnswerTimeFacts = Readonly<{
  setting: string;
  path: AnswerTime['path'];
  /** The median of each run. */
  mediansMs: readonly number[];
  /** The writes per second of each run. */
  rates: readonly number[];
  predictedMs: number | null;
  /** The answer time without delays between the nodes; null: it was not measured. */
  withoutDelaysMs: number | null;
  /** The load average per processor of this machine. */
  tasksPerProcessor: number;
}>;

const toleranceShare = 0.2;
/** Above this load, tasks wait for a processor. */
const busyTasksPerProcessor = 1;

/** Compares the measured answer times of a path with the prediction. Pure. */
export function answerTime(facts: AnswerTimeFacts): AnswerTime {
  const { setting, path, mediansMs, rates, predictedMs } = facts;
  const { median: medianMs } = medianInterval(mediansMs);
  const agrees = predictedMs === null ? null : isNear(medianMs, predictedMs);
  return {
    setting,
    path,
    medianMs,
    leastMs: Math.min(...mediansMs),
    mostMs: Math.max(...mediansMs),
    runs: mediansMs.length,
    writesPerSecond: { median: medianInterval(rates).median, least: Math.min(...rates), most: Math.max(...rates) },
    predictedMs,
    agrees,
    reason: agrees === false && predictedMs !== null ? reasonFor(medianMs, predictedMs, facts) : null,
  };
}

function isNear(measuredMs: number, expectedMs: number): boolean {
  return Math.abs(measuredMs - expectedMs) <= toleranceShare * expectedMs;
}

/**
 * The prediction counts only message delays. Unless something else is wrong, the difference is the answer time without
 * delays.
 */
function reasonFor(
  medianMs: number,
  predictedMs: number,
  { withoutDelaysMs, tasksPerProcessor }: AnswerTimeFacts,
): string {
  const busy =
    tasksPerProcessor > busyTasksPerProcessor
      ? `This machine was busy: ${tasksPerProcessor.toFixed(1)} runnable tasks per CPU.`
      : null;
  if (medianMs < predictedMs) return 'The answers came faster than the delays allow: the cause is unknown.';
  if (withoutDelaysMs === null) return busy ?? 'The cause is unknown: there was no time to measure without delays.';
  const expectedMs = predictedMs + withoutDelaysMs;
  const sum = `Without delays, an answer took ${inMs(withoutDelaysMs)} here. Adding the delays gives ${inMs(expectedMs)}`;
  if (isNear(medianMs, expectedMs)) return [`${sum}, which agrees.`, busy].filter((one) => one !== null).join(' ');
  return `${sum}, which does not agree either. ${busy ?? 'The cause is unknown.'}`;
}

/** A time with one decimal and its unit. */
export function inMs(value: number): string {
  return `${value.toFixed(1)} ms`;
}
