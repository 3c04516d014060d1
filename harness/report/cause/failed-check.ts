import { isCrash, type RuleResult, type RunFacts, ruleOf } from '#harness/judge';
import type { Outage } from '#interfaces';

/** A cluster that serves nobody fails one check, whether its final reads or one of these have shown that. */
const signsOfStall: readonly Outage['what'][] = ['writes', 'operation', 'answers'];

/**
 * The check that made a run invalid, in the words from which fingerprints are computed. Nights and suites store fingerprints, so
 * these words must not follow a change of the report.
 */
export function failedCheck({
  findings,
  facts,
}: Readonly<{ findings: readonly RuleResult[]; facts: RunFacts }>): string {
  const command = facts.properties?.find(({ kind, result }) => kind === 'command' && result === 'failed');
  if (command !== undefined) return `command [${command.name}]`;
  const rejecting = facts.verdicts.find(({ verdict }) => verdict.kind === 'invalid');
  if (rejecting !== undefined) return rejecting.checker;
  const [alarm] = facts.alarms;
  if (alarm !== undefined) return `${alarm.node} raised an alarm and stopped ${alarm.message.split(': ')[0]}`;
  const crash = facts.unexpectedExits.find((exit) => isCrash(exit, facts));
  if (crash !== undefined) return `${crash.node} ended by itself (status); last log line`;
  const first = findings.find(({ verdict }) => verdict === 'invalid');
  const { unserved } = ruleOf(first);
  const isAllSilent = facts.final !== null && facts.final.wanted > 0 && facts.final.ok === 0;
  return unserved === 'final reads' || (isAllSilent && signsOfStall.some((one) => one === unserved))
    ? 'no final read succeeded within 20 s although everything was healed and every node answered'
    : (first?.row ?? '');
}
