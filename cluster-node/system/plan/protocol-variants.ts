import { type ProtocolOptions, protocolChoices } from '#cluster-node';
import { oneOf } from '#foundation';
import { type PaxosRequest } from './paxos-request.ts';

/** The options of a command that choose variants of the protocol. */
export type VariantOptions = Partial<Pick<PaxosRequest, (typeof variantNames)[number]>>;

/** Their names in `paxosRunOptions`, which has their flags and help texts. */
export const variantNames = ['votes', 'recovery', 'firstLeader'] as const;

/** The variants that were given. @throws UsageError with one line for the first invalid one */
export function askedVariants({ votes, recovery, firstLeader }: VariantOptions): Partial<ProtocolOptions> {
  return {
    ...(votes === undefined ? {} : { votes: oneOf('--votes', votes, protocolChoices.votes) }),
    ...(recovery === undefined ? {} : { recovery: oneOf('--recovery', recovery, protocolChoices.recovery) }),
    ...(firstLeader === undefined
      ? {}
      : { firstLeader: oneOf('--first-leader', firstLeader, protocolChoices.firstLeader) }),
  };
}
