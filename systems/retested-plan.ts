import { type DefinedRunPlan, logPattern } from '#definitions';
import type { Judgement } from '#harness/judge';

type Planned = DefinedRunPlan['system'];

/** What the new definition says about a run. */
export type NewDefinition = Readonly<{
  system: Planned;
  consistency: string | undefined;
  delivery: string | undefined;
}>;

/** What has failed in the stored run. `assertions`: their messages. */
export type StoredFailure = Pick<Judgement['facts'], 'alarms'> &
  Readonly<{ assertions: readonly string[]; isOfHistory: boolean }>;

/**
 * A stored plan for the new program of a retest. The checks of both definitions judge it, and the new definition cannot allow what has
 * failed. A check that needs a request which is gone sees nothing, and the verdict of the retest notices that. Pure.
 */
export function retestedPlan(plan: DefinedRunPlan, now: NewDefinition, failure: StoredFailure): DefinedRunPlan {
  const { consistency, delivery, ...others } = plan;
  // Two models of consistency may be incomparable, so the one that was violated has to stay. No model means the strongest.
  const promised = failure.isOfHistory || consistency === undefined ? consistency : (now.consistency ?? consistency);
  return {
    ...others,
    ...(promised !== undefined && { consistency: promised }),
    ...(delivery !== undefined && delivery === now.delivery && { delivery }),
    system: retestedSystem(plan.system, now.system, failure),
  };
}

/** The plan of a test file, which the new definition has made. The checks of the `stored` plan judge it too. Pure. */
export function withOldChecks(plan: DefinedRunPlan, stored: DefinedRunPlan, failure: StoredFailure): DefinedRunPlan {
  const { consistency, delivery, ...others } = plan;
  const { alarms, allowedAlarms, allowedAssertions = [], promisesRecovery = false, needs, times } = stored.system;
  const old = {
    ...others,
    ...(stored.consistency !== undefined && { consistency: stored.consistency }),
    ...(stored.delivery !== undefined && { delivery: stored.delivery }),
    system: { ...plan.system, alarms, allowedAlarms, allowedAssertions, promisesRecovery, needs, times },
  };
  return retestedPlan(old, { system: plan.system, consistency, delivery }, failure);
}

function retestedSystem(old: Planned, now: Planned, { alarms, assertions }: StoredFailure): Planned {
  const { hasDigest: _digest, hasLocalRead: _local, failStatuses: _statuses, claims: _claims, ...kept } = old;
  const {
    source: _source,
    quorums: _quorums,
    changeThrough: _through,
    changeTo: _changeTo,
    hasOwnWorkload: _own,
    ...declared
  } = now;
  const dropped = old.alarms.filter((entry) => !now.alarms.includes(entry));
  // An alarm that only the old definition has keeps its exceptions.
  const allowed = [...now.allowedAlarms, ...(dropped.length > 0 ? old.allowedAlarms : [])];
  return {
    ...kept,
    ...declared,
    set: { ...old.set, ...now.set },
    image: now.image ?? old.image,
    needs: now.needs ?? old.needs,
    promisesRecovery: now.promisesRecovery === true || old.promisesRecovery === true,
    ...(old.promisesRecovery === true && { times: old.times }),
    alarms: [...now.alarms, ...dropped],
    allowedAlarms: allowed.filter((entry) => !alarms.some(({ message }) => logPattern(entry)(message))),
    allowedAssertions: (now.allowedAssertions ?? []).filter(
      (message) => !assertions.includes(message) || old.allowedAssertions?.includes(message) === true,
    ),
  };
}
