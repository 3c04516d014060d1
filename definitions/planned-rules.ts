import type { PlannedDefinition } from './planned-definition.ts';

/** The rules that differ between releases. A stored run keeps its own, and `PlannedDefinition` explains each field. */
export type PlannedRules = Readonly<Record<Switch | 'searchesCrashes' | 'hasAlarmPatterns', boolean>>;

type Switch = 'asksLeavingMember' | 'namesFailedNode' | 'hidesAfterJudging' | 'acceptsFollowers';

/** Resolves the fields that the plan of an earlier release lacks. */
export function plannedRules(planned: Pick<PlannedDefinition, Switch | 'allowedAlarms'>): PlannedRules {
  const {
    asksLeavingMember = false,
    namesFailedNode = false,
    hidesAfterJudging = false,
    acceptsFollowers = false,
  } = planned;
  const searchesCrashes = planned.allowedAlarms !== undefined;
  return {
    asksLeavingMember,
    namesFailedNode,
    hidesAfterJudging,
    acceptsFollowers,
    searchesCrashes,
    hasAlarmPatterns: searchesCrashes,
  };
}
