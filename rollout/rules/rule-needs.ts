import type { NamedQuorums, RuleNeed } from '#nemesis';
import type { Rounds } from '#quorums';
import type { PickKind } from '../certify/wanted-picks.ts';

/** The nodes under test. `picks`: the kinds of contested picks that their quorums allow. */
export type RuleSetting = Readonly<{
  quorums: NamedQuorums;
  picks: readonly PickKind[];
  hasLeader: boolean;
  keepsData: boolean;
  failsPower: boolean;
  /** Absent: the definition does not state it, so it is told from the elections in the scenes. */
  rounds?: Rounds | undefined;
  /** Whether the nodes report rounds whose numbers contain their owners, so that no two can lead the same one (default: false). */
  showsOwners?: boolean;
}>;

/** `isSimulated`: some scenes ran in the simulator. `repeats`: whether answers could arrive twice; null: it was not tried. */
export type RuleCircumstances = RuleSetting & Readonly<{ isSimulated: boolean; repeats: boolean | null }>;

const notTheseQuorums = 'these quorums cannot show it';

/** Without one of these, a rule does not apply to the nodes. Without another need it applies, but scenes cannot test it. */
export const needsToApply: readonly RuleNeed[] = ['fast rounds', 'leader', 'data', 'log with holes'];

/** Why a need of a rule is not met; null: it is. Pure. */
export function unmetNeed(need: RuleNeed, circumstances: RuleCircumstances): string | null {
  const { quorums, picks, hasLeader, keepsData, failsPower, isSimulated, repeats } = circumstances;
  const unless = (isMet: boolean, reason: string = notTheseQuorums): string | null => (isMet ? null : reason);
  const needs = (count: number, path: Path): boolean =>
    someQuorums(quorums, path).some(({ length }) => length >= count);
  switch (need) {
    case 'fast rounds':
      return unless(quorums.has('fast'), 'no fast rounds');
    case 'leader':
      return unless(hasLeader, 'no leader');
    case 'data':
      return unless(keepsData, 'the nodes keep no data');
    case 'power':
      return unless(failsPower || isSimulated, 'no power failures here');
    case 'datagrams':
      return unless(
        repeats !== false,
        isSimulated ? 'TCP repeats and reorders nothing' : 'no message was repeated or reordered here',
      );
    case 'overtaking':
      return unless(!hasLeader, 'message schedules can see it only without a leader');
    case 'log with holes':
      return unless(circumstances.rounds !== 'elected', 'elected leaders leave no holes');
    case 'holes':
      if (!hasLeader) return 'message schedules leave holes only under a leader';
      return quorums.has('fast') ? null : unmetNeed('datagrams', circumstances);
    case 'hole in a quorum':
      return unless(hasRoomForHole(circumstances));
    case 'two promises':
      return unless(needs(2, 'leader-change'));
    case 'two votes':
      return unless(needs(2, 'classic'));
    case 'three answers':
      return unless(needs(3, 'leader-change') || needs(3, 'classic') || needs(3, 'fast'));
    case 'least overlap':
      return unless(someQuorums(quorums, 'classic').some((voters) => hasSingleWitness(quorums, voters)));
    case 'votes of two rounds':
      return unless(picks.includes('ofRounds'));
    case 'split votes':
      return unless(picks.includes('splitVotes'));
  }
}

type Path = 'leader-change' | 'classic' | 'fast';

/** For each node, a minimal quorum that needs it. */
function someQuorums(quorums: NamedQuorums, path: Path): readonly (readonly string[])[] {
  return quorums.nodes
    .map((node) => quorums.smallestWith(path, node, quorums.nodes) ?? [])
    .filter(({ length }) => length > 0);
}

/** One node has a vote in the hole. In a fast round two have, unless the proposer restarts. */
function hasRoomForHole({ quorums, keepsData }: RuleSetting): boolean {
  const missed = quorums.has('fast') && !keepsData ? 2 : 1;
  return someQuorums(quorums, 'leader-change').some(({ length }) => length + missed <= quorums.nodes.length);
}

function hasSingleWitness(quorums: NamedQuorums, voters: readonly string[]): boolean {
  const others = quorums.nodes.filter((node) => !voters.includes(node) || !quorums.isAcceptor(node));
  return voters.some((witness) => quorums.hold('leader-change', [...others, witness]));
}
