import { type ProtocolOptions, protocolChoices } from '#cluster-node';
import { oneOf } from '#foundation';

/** The options of a command that choose variants of the protocol, as given by commander. */
export type VariantOptions = Readonly<{ votes?: string; recovery?: string; firstLeader?: string }>;

/** The flags and help texts of these options; the caller appends the defaults. */
export const variantFlags: readonly (readonly [name: keyof VariantOptions, flags: string, help: string])[] = [
  ['votes', '--votes <to>', 'recipients of fast-round votes: proposer, or everybody'],
  ['recovery', '--recovery <how>', 'how collisions are recovered: coordinated, new-round or uncoordinated'],
  ['firstLeader', '--first-leader <how>', 'elected, or first-node, which leads from the start'],
];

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
