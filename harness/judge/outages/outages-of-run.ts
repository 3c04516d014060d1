import type { Outage } from '#interfaces';
import { timesOf } from '#nemesis';
import { crashOf } from '../crash.ts';
import { hasNodeDown, hasStoppedNode } from '../node-exits.ts';
import type { RunFacts } from '../run-facts.ts';
import { isTimeout } from './error-meaning.ts';

const untried = { attempts: 0, nodes: [], lastError: '', doubt: null } as const;

/** Each outage that a run has seen, unless another finding or outage already explains it. Pure. */
export function outagesOfRun(facts: RunFacts): readonly Outage[] {
  const { outages, times } = facts;
  const { withoutWrites = null, lostKinds = [], silentNodes = [], stop } = outages ?? {};
  const afterFaults: readonly Outage[] = [
    ...(withoutWrites === null
      ? lostKinds.map((kind) => ({ what: 'operation' as const, ...kind }))
      : [{ what: 'writes' as const, doubt: null, ...withoutWrites }]
    ).filter((one) => !mayBeOfWrongData(one, facts)),
    ...silentNodes.map((silence) => ({ what: 'answers' as const, doubt: null, ...silence })),
    ...unreadyRole(facts),
    ...failingStarts(facts),
    ...(facts.failedReliances ?? []).filter((one) => !mayBeOfWrongData(one, facts) && !mayBeOfCrash(one, facts)),
  ];
  const duringFaults: readonly Outage[] =
    stop === undefined || hasStoppedNode(facts) ? [] : [{ what: 'failover', ...stop }];
  const ofLiveNodes = [
    ...afterFaults.map((one) => ({ ...one, time: times?.recovery })),
    ...duringFaults.filter((one) => !mayBeOfWrongData(one, facts)).map((one) => ({ ...one, time: times?.failover })),
  ];
  return [...unreadState(facts), ...(hasNodeDown(facts) ? [] : ofLiveNodes), ...endlessMessages(facts)];
}

/** Wrong data can be the reason why writes are refused, as in a bank that has lost its money. It is no reason to give no answer. */
function mayBeOfWrongData({ lastError: error, lastErrorKind: errorKind }: Outage, { verdicts }: RunFacts): boolean {
  return !isTimeout({ error, errorKind }) && verdicts.some(({ verdict }) => verdict.kind === 'invalid');
}

/** Whether it began before a crashed node was back. */
function mayBeOfCrash({ sinceMs = 0 }: Outage, { unexpectedExits }: RunFacts): boolean {
  return unexpectedExits.some(({ restartedAtNs = 0 }) => sinceMs < restartedAtNs / 1e6);
}

function unreadyRole(facts: RunFacts): readonly Outage[] {
  const { unreadyNode = '', unreadyMs = 0 } = facts;
  const { ms, waitMs } = timesOf(facts).recovery;
  return unreadyMs < ms
    ? []
    : [{ ...untried, what: 'ready', nodes: [unreadyNode], forMs: Math.min(unreadyMs, waitMs) }];
}

/** A node may rightly refuse damaged data. */
function failingStarts({ restartLoops = [], restarts = [], windows }: RunFacts): readonly Outage[] {
  if (windows.some(({ repairs }) => repairs !== undefined)) return [];
  return restartLoops.flatMap(({ node, starts: attempts, forMs }): readonly Outage[] => {
    const last = restarts.find((one) => one.node === node);
    if (last === undefined) return [];
    const { message: lastError } = crashOf(last);
    return [{ what: 'starts', status: last.status, nodes: [node], forMs, attempts, lastError, doubt: null }];
  });
}

/** A run that tries no writes after its faults has only its final reads. Other rules name an alarm or a fault that is left. */
function unreadState(facts: RunFacts): readonly Outage[] {
  const { final, alarms, notHealed, outages } = facts;
  if (outages !== undefined || alarms.length > 0 || notHealed.length > 0 || final === null) return [];
  const isStalled = final.wanted > 0 && final.ok === 0 && final.waitedMs >= timesOf(facts).recovery.ms;
  return isStalled ? [{ ...untried, what: 'final reads', forMs: final.waitedMs, time: facts.times?.recovery }] : [];
}

function endlessMessages({ messageLoop }: RunFacts): readonly Outage[] {
  if (messageLoop === undefined) return [];
  const { nodes, packets: attempts, fromMs: sinceMs, toMs, isCut } = messageLoop;
  return [{ ...untried, what: 'messages', isCut, nodes, attempts, sinceMs, forMs: toMs - sinceMs }];
}
