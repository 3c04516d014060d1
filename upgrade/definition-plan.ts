import type { DefinedRunPlan } from '#definitions';
import { timesOf } from '#nemesis';

type PlannedDefinition = DefinedRunPlan['system'];
type Switch = 'asksLeavingMember' | 'namesFailedNode' | 'acceptsFollowers' | 'hidesAfterJudging';

/** The field `system` of a plan of any release. */
type AnyDefinition = Omit<PlannedDefinition, 'allowedAlarms' | 'times'> &
  Partial<Pick<PlannedDefinition, 'allowedAlarms' | 'times'> & Record<Switch, boolean>>;

/** Its switches go. Before definitions stated times, all systems had the same ones. Before `allowedAlarms`, each alarm was a plain text. */
export function upgradePlannedDefinition(stored: unknown): PlannedDefinition {
  const {
    asksLeavingMember: _asksLeavingMember,
    namesFailedNode: _namesFailedNode,
    acceptsFollowers: _acceptsFollowers,
    hidesAfterJudging: _hidesAfterJudging,
    ...system
  } = stored as AnyDefinition;
  const { alarms, allowedAlarms } = system;
  return {
    ...system,
    alarms: allowedAlarms === undefined ? alarms.map(asPlainText) : alarms,
    allowedAlarms: allowedAlarms ?? [],
    times: timesOf(system),
  };
}

/** A text between slashes would be read as a regular expression. */
function asPlainText(alarm: string): string {
  return /^\/.+\/[imsuv]*$/s.test(alarm) ? `/(?:${alarm.replaceAll(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`)})/` : alarm;
}
