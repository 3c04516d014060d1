import type { Fault, NodesInRoles } from '#interfaces';
import { isAllowed } from '../allowed-faults.ts';
import { FaultPlanError } from '../fault-plan-error.ts';
import { logarithmic } from '../faults/link.ts';
import { policy } from '../policy.ts';
import { type AnswerAim, exchangeText, nodesCalled } from './answers.ts';
import type { Move } from './episodes.ts';
import type { FaultDraws } from './fault-draws.ts';

const { lengthMs, later, patienceMs } = policy.answers;

/** One fault that strikes a caller while its answer is on the way. @throws FaultPlanError if its roles do not allow that */
export function answerEpisode(draws: FaultDraws, aim: AnswerAim, cluster: NodesInRoles): readonly Move[] {
  const { outcome } = aim;
  const { rng } = draws;
  const [callers, callees] = [nodesCalled(aim.caller, cluster), nodesCalled(aim.callee, cluster)];
  const caller = rng.pick(callers);
  const links = { [caller]: callees.filter((node) => node !== caller) };
  const fault: Fault =
    outcome === 'kill' || outcome === 'pause'
      ? { kind: outcome, nodes: [caller] }
      : { kind: 'connection', variant: outcome === 'lose' ? 'lose' : 'hold-one', seed: 0, links };
  // The target keeps the fault on the node for which the cue waits.
  const plan = { on: 'nodes', target: caller, fault } as const;
  if (!isAllowed(plan, cluster))
    throw new FaultPlanError(`"faults" of the role ${aim.caller} does not list ${fault.kind}.`);
  const nth = draws.chance(later.share[aim.words === '' ? 'withoutWords' : 'usual']) ? draws.count(later.nth) : 1;
  const [least, most] = lengthMs[outcome];
  return [
    {
      plan,
      cue: { on: 'answer', text: exchangeText({ ...aim, caller }), nth, withinMs: patienceMs, afterMs: 0 },
      healAfterMs: logarithmic(rng, least, most),
    },
  ];
}
