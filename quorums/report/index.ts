/**
 * The output of `quorum check`, `quorum list` and `quorum compare`, as text and as data.
 *
 * Entry point: one report for each of those commands.
 *
 * Invariant: it only formats what `quorums` has computed.
 */

export { type ChangeAnswer, pickObjection } from './change-answer.ts';
export { type CheckReport, checkReport } from './check-report.ts';
export { checkDetailsText, checkText, type NextCommands, requirementLines } from './check-text.ts';
export { type Circumstances, type NeededPhases, type Protocol, usualCircumstances } from './circumstances.ts';
export { type Comparison, comparison } from './comparison.ts';
export { comparisonDetailsText, comparisonText } from './comparison-text.ts';
export { type DelayTable, delaysBetween, delayTable, geographyOf } from './delay-table.ts';
export { intersectionSvg } from './intersection-diagram.ts';
export { listText } from './list-text.ts';
export { priceOf } from './price.ts';
export { disjointText, lossText, missedPickText, pickCondition, rollingChange, withAnd } from './rolling-change.ts';
export { roundsAnswer, roundsReport } from './rounds-report.ts';
export { type Preference, type SettingsList, settingsList } from './settings-list.ts';
export { witnessText } from './witness-text.ts';
export { stoppingZones } from './zone-placement.ts';
export { todayOf, type ZonesKept, zonesKept } from './zones-kept.ts';
export { lostText, zonesPart, zonesText } from './zones-text.ts';
