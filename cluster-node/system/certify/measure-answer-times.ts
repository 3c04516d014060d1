import { availableParallelism, loadavg } from 'node:os';
import { OperatingError } from '#foundation';
import { traitsOf } from '#harness/plan';
import type { Environment } from '#interfaces';
import { type QuorumSystem, systemText, usesFastRounds } from '#quorums';
import { type DelayTable, priceOf, usualCircumstances } from '#quorums/report';
import { type AnswerTime, answerTime } from '#rollout';
import { measureLatency } from '../measure/measure-latency.ts';

export type AnswerTimesRequest = Readonly<{
  settings: readonly QuorumSystem[];
  environment: Environment;
  /** Null: no delays. */
  delays: DelayTable | null;
  store: string;
  /** For the names of directories, for example `20261122T014915`. */
  startedAt: string;
  /** Whether there is time for one more cluster. */
  hasTime: () => boolean;
  signal: AbortSignal;
  say: (line: string) => void;
}>;

type Measured = Readonly<{ setting: QuorumSystem; path: AnswerTime['path']; mediansMs: number[]; rates: number[] }>;

const turns = 3;

/**
 * Measures the answer times of each path, alternating between the settings so that background load affects them equally. A
 * path that does not agree with its prediction is measured once more without delays.
 */
export async function measureAnswerTimes(request: AnswerTimesRequest): Promise<readonly AnswerTime[]> {
  const { settings, delays, hasTime, say } = request;
  const measured = settings.flatMap((setting): readonly Measured[] => {
    const paths = usesFastRounds(setting) ? (['classic', 'fast'] as const) : (['classic'] as const);
    return paths.map((path) => ({ setting, path, mediansMs: [], rates: [] }));
  });
  for (let turn = 1; turn <= turns; turn += 1) {
    for (const one of measured) {
      if (!hasTime()) break;
      say(`measuring answer times of the ${one.path} path with ${systemText(one.setting)}`);
      const run = await measuredOnce(request, one, { delays, seed: turn });
      if (run === null) continue;
      one.mediansMs.push(run.medianMs);
      one.rates.push(run.writesPerSecond);
    }
  }
  const times: AnswerTime[] = [];
  for (const one of measured) if (one.mediansMs.length > 0) times.push(await compared(request, one));
  return times;
}

async function compared(request: AnswerTimesRequest, measured: Measured): Promise<AnswerTime> {
  const { delays, environment, hasTime, say } = request;
  const facts = {
    ...measured,
    setting: systemText(measured.setting),
    predictedMs: predictedMs(measured, delays),
    withoutDelaysMs: null,
    // simulated nodes use virtual time
    tasksPerProcessor: traitsOf(environment.name).isVirtual ? 0 : (loadavg()[0] ?? 0) / availableParallelism(),
  };
  const time = answerTime(facts);
  if (time.agrees !== false || !hasTime()) return time;
  say(`measuring again without network delays: the ${measured.path} path with ${facts.setting}`);
  const run = await measuredOnce(request, measured, { delays: null, seed: turns + 1 });
  return answerTime({ ...facts, withoutDelaysMs: run?.medianMs ?? null });
}

/** The prediction that `quorum check --latency` shows. */
function predictedMs({ setting, path }: Measured, delays: DelayTable | null): number | null {
  return priceOf(setting, { ...usualCircumstances, delays }).paths[path]?.latency?.medianMs ?? null;
}

/** Null if the cluster did not start, or some operations took another path. */
async function measuredOnce(
  { environment, store, startedAt, signal, say }: AnswerTimesRequest,
  { setting, path }: Measured,
  { delays, seed }: Readonly<{ delays: DelayTable | null; seed: number }>,
): Promise<Readonly<{ medianMs: number; writesPerSecond: number }> | null> {
  const place = { environment, delays, seed, storeDirectory: store, startedAt, signal };
  try {
    const { medianMs, writesPerSecond } = await measureLatency({ system: setting, path, ...place });
    return medianMs === null ? null : { medianMs, writesPerSecond };
  } catch (error) {
    if (!signal.aborted && !(error instanceof OperatingError)) throw error;
    if (!signal.aborted && error instanceof Error) say(error.message);
    return null;
  }
}
