import { quorumsArgument } from '#definitions';
import { type Gain, measureGain } from '../measure/measure-gain.ts';
import type { Trial } from './certificate.ts';
import type { Progress } from './checklist.ts';
import { failuresIn, measuredFailure } from './failures.ts';
import { planOf, type RunTarget, runsWith } from './run-target.ts';
import type { Tested, TestsRequest } from './tests-request.ts';

/** The tests may use all their time, so the measurement gets its own: this much, or this share of the time limit if that is less. */
const reserved = { ms: 240_000, share: 1 / 3 } as const;

/**
 * Performs the tests. With `--latency`, it then measures the gain of the change, while nothing else runs. `command` repeats the
 * certification.
 */
export async function withGain(
  perform: (target: RunTarget, request: TestsRequest) => Promise<Tested>,
  target: RunTarget,
  request: TestsRequest & Readonly<{ command: string }>,
): Promise<Tested> {
  const { today, candidate, delays, timeLimitMs, nowMs, store, startedAt, say, command } = request;
  if (delays === null || quorumsArgument(today) === quorumsArgument(candidate)) return perform(target, request);
  if (!runsWith(target, today)) {
    const why = "the nodes cannot be tested with today's quorums";
    return { ...(await perform(target, request)), gain: { outcome: 'unmeasured', why, runs: [] } };
  }
  const reservedMs = Math.min(reserved.ms, reserved.share * timeLimitMs);
  const onProgress = ({ done, remaining }: Progress): void =>
    request.onProgress({ done, remaining: [...remaining, 'the latency of writes'] });
  const tested = await perform(target, { ...request, timeLimitMs: timeLimitMs - reservedMs, onProgress });
  // A bug that today's quorums have too does not rule the change out for good, so its gain still matters.
  if (request.signal.aborted || failuresIn(tested.trials).some(({ blame }) => blame?.on !== 'today')) return tested;
  const seed = String(target.firstSeed);
  const gain = await measureGain({
    testWith: (quorums, options) => planOf(target, quorums, { ...options, seed }),
    traits: { hasLeader: target.hasLeader, logsVotes: target.logsVotes },
    today,
    candidate,
    delays,
    storeDirectory: store,
    startedAt,
    signal: AbortSignal.any([request.signal, AbortSignal.timeout(Math.ceil(Math.max(0, timeLimitMs - nowMs())))]),
    say,
  });
  return { ...tested, gain, trials: [...tested.trials, ...failedRuns(gain, command)] };
}

/** A crash with the new quorums counts like that in any other measurement. */
function failedRuns({ runs }: Gain, command: string): readonly Trial[] {
  return runs.flatMap(({ setting, directory, violation: sentence }) =>
    setting === 'today' || sentence === undefined
      ? []
      : { what: 'the latency of writes', command, sentence, directory, ...measuredFailure(sentence) },
  );
}
