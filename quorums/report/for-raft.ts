import {
  type CardinalitySetting,
  checkSetting,
  disjointPhase1Quorums,
  type ExaminationLimits,
  type QuorumModel,
  type QuorumSystem,
  whyUnsettable,
} from '#quorums';

/** `isNotForRaft`: no model says how rounds are won, and this is safe only if each round has one owner. */
export type ForRaft = Readonly<{ isNotForRaft: boolean }>;

/** Whether an answer that calls these quorums safe has to warn of elections. */
export function isNotForRaft(system: QuorumSystem, options: QuorumModel & ExaminationLimits = {}): boolean {
  return options.rounds === undefined && disjointPhase1Quorums(system, options) !== null;
}

/** The words that follow such quorums. */
export function raftNote(quorums: ForRaft): string {
  return quorums.isNotForRaft ? ', but not for Raft' : '';
}

/** Whether sizes may be advised: they are safe in the model, and an operator can set them. */
export function isAdvisable(setting: CardinalitySetting, model: QuorumModel = {}): boolean {
  return checkSetting(setting, model).isSafe && whyUnsettable({ ...setting, kind: 'cardinality' }, model) === null;
}
