import { defaultProtocolOptions, type ProtocolOptions } from '#cluster-node';
import { quorumsArgument } from '#definitions';
import type { GivenOption } from '#interfaces';
import { type CardinalitySystem, type QuorumSystem, systemJson } from '#quorums';
import type { PaxosPlan } from './paxos-plan.ts';

/** The options of `run` that give the built-in node this setting. */
export function paxosOptions({
  protocol,
  quorums,
  changeTo,
  onBrokenPick,
  reads,
  variants,
  mutant,
  unsafeQuorums,
}: PaxosPlan): readonly GivenOption[] {
  return [
    ['protocol', protocol],
    ...quorumOptions(quorums),
    ['change-to', changeTo === undefined ? null : quorumsArgument(changeTo)],
    ['on-broken-pick', onBrokenPick],
    ['reads', reads],
    ...variantOptions(variants),
    ['mutant', mutant],
    ['unsafe-quorums', unsafeQuorums ? true : null],
  ];
}

/** The variants that are not the default ones. */
export function variantOptions({ votes, recovery, firstLeader }: ProtocolOptions): readonly GivenOption[] {
  const unless = (value: string, usual: string): string | null => (value === usual ? null : value);
  return [
    ['votes', unless(votes, defaultProtocolOptions.votes)],
    ['recovery', unless(recovery, defaultProtocolOptions.recovery)],
    ['first-leader', unless(firstLeader, defaultProtocolOptions.firstLeader)],
  ];
}

/** The option contains the file's content, because the file may change. */
export function quorumOptions(quorums: QuorumSystem): readonly GivenOption[] {
  return quorums.kind === 'cardinality' ? sizeOptions(quorums) : [['quorums', JSON.stringify(systemJson(quorums))]];
}

function sizeOptions({ nodes, phase1, classic, fast }: CardinalitySystem): readonly GivenOption[] {
  return Object.entries({ nodes, phase1, classic, fast });
}
