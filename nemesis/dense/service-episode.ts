import { isAllowed, refuseForbidden } from '../allowed-faults.ts';
import { FaultPlanError } from '../fault-plan-error.ts';
import { parseFaultSpecs, partsOf } from '../fault-spec.ts';
import { logarithmic } from '../faults/link.ts';
import { policy } from '../policy.ts';
import { exchangeText, nodesCalled } from './answers.ts';
import type { Move } from './episodes.ts';
import type { FaultDraws } from './fault-draws.ts';
import { isOfRequest, type ServiceAim } from './service-failures.ts';

const { failures, later, patienceMs, calmMs, idleAfterMs } = policy.services;

/**
 * One of the common failures of services. It waits for an answer, and so finds the nodes that talk to each other. Where answers cannot be
 * seen, it hits the first node of its role.
 * @throws FaultPlanError if the roles do not allow it
 */
export function serviceEpisode(draws: FaultDraws, aim: ServiceAim, seesAnswers: boolean): readonly Move[] {
  const { cluster, rng } = draws;
  const { fault, hits, lengthMs } = failures[aim.failure];
  const [[caller], [callee]] = [nodesCalled(aim.caller, cluster), nodesCalled(aim.callee, cluster)];
  const target = { caller, callee, answer: `${aim.callee}>${caller}`, links: `${aim.caller}>${aim.callee}` }[hits];
  const specs = parseFaultSpecs(`${fault}@${target}`, cluster.nodes, { roles: cluster.roles }).flatMap(partsOf);
  for (const spec of specs) refuseForbidden(spec, cluster);
  const [plan] = specs.map((spec) => draws.faultOf(spec, null));
  if (plan?.on !== 'nodes' || !isAllowed(plan, cluster))
    throw new FaultPlanError(`the roles ${aim.caller} and ${aim.callee} do not allow ${fault}.`);
  const isLater = isOfRequest(aim.failure) && draws.chance(later.share[aim.words === '' ? 'withoutWords' : 'usual']);
  const nth = isLater ? draws.count(later.nth) : 1;
  const afterMs = isOfRequest(aim.failure) ? 0 : logarithmic(rng, ...idleAfterMs);
  return [
    {
      plan: { ...plan, target: null },
      ...(seesAnswers && { cue: { on: 'answer', text: exchangeText(aim), nth, withinMs: patienceMs, afterMs } }),
      // A database that syncs late does so within a fraction of a second.
      ...(fault === 'power' && { cue: { on: 'write', nth: 1, withinMs: patienceMs, afterMs: 0 } }),
      ...(!isOfRequest(aim.failure) && { gapMs: calmMs }),
      healAfterMs: logarithmic(rng, lengthMs[0], lengthMs[1]),
    },
  ];
}
