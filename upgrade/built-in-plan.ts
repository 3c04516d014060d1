import type { PaxosRunPlan } from '#cluster-node/system';
import { OperatingError } from '#foundation';
import type { CardinalitySetting, QuorumSystem } from '#quorums';
import { upgradeScenario } from './scenario.ts';

/** The fields of the built-in node in a plan of any release. */
type AnyFields = Partial<Pick<PaxosRunPlan, 'variants'>> &
  Readonly<{ quorums: QuorumSystem | CardinalitySetting; messages?: unknown; rulesVersion?: number }>;

/** What the nodes did before the protocol had variants. */
const firstVariants: PaxosRunPlan['variants'] = { votes: 'proposer', recovery: 'coordinated', firstLeader: 'elected' };

class UnreadableMessages extends OperatingError {
  constructor(message: string) {
    super('RUN_UNREADABLE', `the messages in plan.json cannot be read: ${message}.`);
  }
}

/** Sizes become a quorum system, and a schedule of messages becomes a scenario. The version of the nodes' rules goes. */
export function upgradeBuiltInPlan(stored: object): object {
  const { rulesVersion: _rulesVersion, ...plan } = stored as AnyFields;
  const { quorums, messages = null, variants = firstVariants } = plan;
  return {
    ...plan,
    quorums: 'kind' in quorums ? quorums : { kind: 'cardinality', ...quorums },
    messages: upgradeScenario(messages, UnreadableMessages),
    variants,
  };
}
