import { counted } from '#foundation';
import type { Outage } from '../run/outages.ts';
import type { RunFacts } from './run-facts.ts';

/** The sentence about a cluster that takes no write after all faults have ended, if it does not. */
export function noWriteIn(facts: RunFacts): readonly string[] {
  // Wrong data can be the reason why writes are refused, as in a bank that has lost its money.
  const hasWrongData = facts.verdicts.some(({ verdict }) => verdict.kind === 'invalid');
  const outage = isExplained(facts) || hasWrongData ? null : (facts.outages?.withoutWrites ?? null);
  if (outage === null) return [];
  return [
    `the cluster took no write ${during(outage)}: ${failures(outage, 'write')} through ${outage.nodes.join(', ')}${lastError(outage)}`,
  ];
}

/** A sentence for each node that answers nothing after all faults have ended. */
export function silentNodesIn(facts: RunFacts): readonly string[] {
  return (isExplained(facts) ? [] : (facts.outages?.silentNodes ?? [])).map(
    (outage) =>
      `${outage.nodes.join()} answered nothing ${during(outage)}: ${failures(outage, 'request')}${lastError(outage)}`,
  );
}

/** A node that has stopped is a finding of its own. */
function isExplained({ alarms, unexpectedExits }: RunFacts): boolean {
  return alarms.length > 0 || unexpectedExits.length > 0;
}

function during({ forMs }: Outage): string {
  return `for ${Math.floor(forMs / 1000)} s after all faults had ended`;
}

function failures({ attempts }: Outage, noun: string): string {
  return `${counted(attempts, noun)} failed`;
}

function lastError({ lastError: error }: Outage): string {
  return error === '' ? '' : ` (the last error: ${error})`;
}
