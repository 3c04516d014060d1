/**
 * The library `ballotproof/quorums`: the safety of quorum sizes, and of a change between them. docs/library.md describes it. Other folders
 * import quorum systems of all kinds, their costs, and schedules that break the unsafe ones through internal.ts.
 *
 * Entry point: `checkSetting`, and `examineQuorums` for other folders.
 *
 * Invariant: it is pure, and an undecided question is never called safe.
 */

export { type CardinalitySetting, QuorumSettingError, settingText } from './cardinality.ts';
export { type ChangeReport, checkChange } from './change/check-change.ts';
export { paretoSettings } from './costs/pareto-settings.ts';
export type { Picks, QuorumModel, Rounds } from './model.ts';
export { parseSetting } from './parse-setting.ts';
export { type CrashesSurvived, checkSetting, type QuorumReport, type QuorumRequirement } from './requirement.ts';
