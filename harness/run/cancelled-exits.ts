import { SystemClock } from '#foundation';
import { mayAnswerSigterm } from '#harness/cluster';
import { traitsOf } from '#harness/plan';
import type { RunObservations } from '#harness/stored';
import type { Clock, UnexpectedExit } from '#interfaces';
import type { RunExecution } from './run-execution.ts';

type Surroundings = Pick<RunExecution, 'stop' | 'abandon' | 'sinceSigtermMs'> &
  Readonly<{ plan: Readonly<{ environment: string }> }>;

/** GitLab sends SIGTERM to each process of a cancelled job, the newest first, with up to 6 s between two. This allows for two such steps. */
const gapMs = 12_000;
/** Others that end a whole job, such as systemd or `pkill`, signal all its processes at once. */
const sweepMs = 250;
/** The statuses of the exits that no cancellation has followed. Hunts and shrinking repeat them often, and wait for each only once. */
const provedStatuses = new Set<string>();

/**
 * The changes to the observations if a cancelled job explains some exits. A server gets SIGTERM before the command, and may handle it and
 * exit with any status. So this first waits for the command's own signal, and waits long in a job of GitLab, or after an exit that looks like a shutdown.
 * `clock`: that of the exits (default: the last one is now).
 */
export async function cancelledExits(
  exits: readonly UnexpectedExit[],
  { plan, stop, abandon, sinceSigtermMs }: Surroundings,
  clock: Pick<Clock, 'nowNs' | 'sleep'> = clockFrom(exits.at(-1)?.atNs ?? 0),
): Promise<Partial<RunObservations>> {
  const { isVirtual, hasContainers } = traitsOf(plan.environment);
  // The simulator sees the signal itself, and containers are no processes of the job.
  if (sinceSigtermMs === undefined || isVirtual || hasContainers) return {};
  const doubtful = exits.filter(mayAnswerSigterm);
  const ageMs = ({ atNs }: UnexpectedExit): number => (clock.nowNs() - atNs) / 1e6;
  const last = doubtful.findLast(({ status }) => !provedStatuses.has(status));
  const waitMs = process.env['GITLAB_CI'] !== undefined || doubtful.some(looksLikeShutdown) ? gapMs : sweepMs;
  if (last !== undefined)
    await clock.sleep(Math.max(0, waitMs - ageMs(last)), AbortSignal.any([stop, abandon])).catch(() => undefined);
  const signalAgeMs = sinceSigtermMs();
  if (signalAgeMs === null) {
    if (!stop.aborted && !abandon.aborted) for (const { status } of doubtful) provedStatuses.add(status);
    return {};
  }
  // Each exit may be a step on the way to the command.
  const explained = new Set<UnexpectedExit>();
  for (const one of doubtful.toReversed())
    if (ageMs(one) <= Math.max(signalAgeMs, ...[...explained].map(ageMs)) + gapMs) explained.add(one);
  if (explained.size === 0) return {};
  return {
    isInterrupted: true,
    unexpectedExits: exits.map((one) => (explained.has(one) ? { ...one, isOfCancelledJob: true } : one)),
  };
}

/** A handler of SIGTERM usually exits with 0, and a shell with 143. */
function looksLikeShutdown({ exit }: UnexpectedExit): boolean {
  return (
    exit !== undefined &&
    'code' in exit &&
    (exit.code === 143 || (exit.code === 0 && exit.lacksSigtermHandler !== true))
  );
}

function clockFrom(startNs: number): Pick<Clock, 'nowNs' | 'sleep'> {
  const clock = new SystemClock();
  return { nowNs: () => startNs + clock.nowNs(), sleep: (delayMs, signal) => clock.sleep(delayMs, signal) };
}
