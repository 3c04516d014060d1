import { UsageError } from '#foundation';
import type { RunPlan } from '#harness/plan';
import type { Clock, SeenSetUp } from '#interfaces';
import type { SetUpServices } from './set-up-services.ts';
import { templatesFolder } from './test-commands.ts';

/** `performFaults` resolves when all are healed. `signal` ends the run early. */
export type PlainRun = Readonly<{
  plan: Pick<RunPlan, 'timeLimitMs' | 'schedule' | 'nodes'>;
  performFaults: () => Promise<void>;
  clock: Clock;
  signal: AbortSignal;
}>;

/** After the last heal the services run as long again as the time limit, and at most this long. */
const calmMsMax = 10_000;

/**
 * Injects the faults into a set-up whose workload is an ordinary service. Only its assertions show that it works.
 * @throws UsageError if it has none
 */
export async function runWithoutTemplate(
  services: SetUpServices,
  { plan, performFaults, clock, signal }: PlainRun,
): Promise<NonNullable<SeenSetUp['withoutCommands']>> {
  const { output, all } = services;
  const { timeLimitMs, schedule, nodes } = plan;
  const sleep = (ms: number): Promise<void> => clock.sleep(ms, signal).catch(() => undefined);
  const firstFaultMs = schedule.steps[0]?.atMs ?? 0;
  const atStart = all.filter(({ end }) => end === null);
  const [{ faultsBegin, running }, late] = await Promise.all([
    sleep(firstFaultMs).then(() => ({ faultsBegin: output.mark(), running: all.filter(({ end }) => end === null) })),
    sleep(Math.max(firstFaultMs, timeLimitMs / 2)).then(() => output.mark()),
    performFaults(),
    sleep(timeLimitMs),
  ]);
  await sleep(Math.min(calmMsMax, timeLimitMs));

  // A run of a hunt may be too short for any assertion. Then it is only `unknown`.
  const { assertions, assertionGaps } = output.collect();
  const isSilent = assertions.length + assertionGaps.length === 0 && !services.hasCrash();
  if (isSilent && plan.schedule.kind !== 'dense' && !signal.aborted) {
    throw new UsageError(
      `no service has a test command, and none reported an assertion. Put a command into ${templatesFolder}/NAME/ of an image or a volume, such as parallel_driver_write. If a service is the workload, give it assertions, or raise --time-limit.`,
    );
  }

  // The assertions of a server may hold while the workload hangs. So those of the spared services count, if they have any.
  const hasFaults = schedule.steps.length > 0;
  const asserting = output.heldSince(new Map());
  const spared = (hasFaults ? atStart : all).filter(({ name }) => asserting.includes(name) && !nodes.includes(name));
  const watched = (spared.length > 0 ? spared : all).map(({ name }) => name);
  // A workload may be done early. Then it has to have met a fault, if there are any.
  const isDone = (hasFaults ? running : spared).some(({ name, end }) => end !== null && watched.includes(name));
  const held = !isDone ? output.heldSince(late) : hasFaults ? output.heldSince(faultsBegin) : asserting;
  return { watched, hasLateAssertion: held.some((name) => watched.includes(name)) };
}
