import { defaultProtocolOptions, type ProtocolOptions, type RulesVersion } from '#cluster-node';
import type { SimScenario } from '#cluster-node/simulator';
import type { RunPlan } from '#harness/plan';
import type { CardinalitySetting, QuorumSystem } from '#quorums';
import { type ScheduleVersion1, scenarioOfSchedule } from '../replay/break/schedule-version-1.ts';
import type { PaxosRunPlan } from './paxos-run-plan.ts';

/**
 * Brings the fields of the built-in node in an older plan up to date: quorum sizes become a quorum system, a message
 * schedule becomes a scenario, and a missing rules version means the first version.
 */
export function withCurrentFields(plan: RunPlan): PaxosRunPlan {
  const {
    quorums,
    messages = null,
    rulesVersion = 1,
    variants = defaultProtocolOptions,
    ...rest
  } = plan as RunPlan & WrittenFields;
  const current: Pick<PaxosRunPlan, 'messages' | 'quorums' | 'rulesVersion' | 'variants'> = {
    rulesVersion,
    variants,
    messages: messages !== null && 'steps' in messages ? scenarioOfSchedule(messages) : messages,
    quorums: 'kind' in quorums ? quorums : { kind: 'cardinality', ...quorums },
  };
  return { ...rest, ...current } as PaxosRunPlan;
}

type WrittenFields = Readonly<{
  quorums: QuorumSystem | CardinalitySetting;
  messages?: SimScenario | ScheduleVersion1 | null;
  rulesVersion?: RulesVersion;
  variants?: ProtocolOptions;
}>;
