/** What a definition promises, and how often a run has put each promise at stake. Only the record of the run counts, and not its plan. */

import type { Op } from '#checker';
import { faultObstacle, type RunPlan } from '#harness/plan';
import type { PromisedTime, Role } from '#interfaces';
import { clientNodes, faultName, hasSeveralRoles, protectionOf, timesOf } from '#nemesis';
import { type FaultWindow, nemesisEvent, partsOfWindow } from '../fault-windows.ts';
import { finalChecker } from '../judge-final-check.ts';
import { earlyRecoveries } from '../outages/early-recoveries.ts';
import type { FailoverFacts } from '../outages/failover-facts.ts';
import { joined } from '../outages/outage-words.ts';
import type { RunFacts } from '../run-facts.ts';
import type { Stake } from '../verdict/evidence.ts';
import { promiseSubject } from '../verdict/subjects.ts';
import { type Ending, endingsOf } from './endings.ts';

/**
 * Without a `stake`, `why` says what this run lacked. `isBarred`: no run with this definition can have it in this environment.
 * `lacks`: the kind of fault that would have put it at stake.
 */
export type PromiseFacts = Readonly<
  { subject: string } & ({ stake: Stake } | { why: string; isBarred?: true; lacks?: string })
>;

type Sources = Readonly<{
  plan: RunPlan;
  facts: Omit<RunFacts, 'promises'>;
  faults: readonly FaultWindow[];
  ops: readonly Op[];
}>;

/** With fewer resends to expect, a run may well have had none. */
const resendsMin = 5;

/** The list depends only on the definition and the workload, so the runs of a hunt add up. Pure. */
export function promisesOfRun(sources: Sources): readonly PromiseFacts[] {
  return [answers, lastingWrites, failover, recovery, reliance, deduplication].flatMap((promises) => promises(sources));
}

/** A workload without a check promises nothing, and the evidence of its run says so. */
function answers({ plan, facts }: Sources): readonly PromiseFacts[] {
  if (facts.checksNoData === true) return [];
  const stake = { count: facts.ops.ok, unit: 'operation' };
  return [promise(`right responses in ${plan.workload}`, stake, 'no operation succeeded')];
}

/** Replicas make up for the loss of one disk. So only a fault of all nodes of a role shows that they have saved or synced anything. */
function lastingWrites(sources: Sources): readonly PromiseFacts[] {
  const { plan, facts, faults } = sources;
  if (plan.offer?.can.includes('persistence') !== true || facts.checksNoData === true) return [];
  const { offer } = plan;
  const effective = facts.windows.flatMap(({ number, outcome }) => (outcome === 'effective' ? number : []));
  const endings = endingsOf(faults.filter(({ number }) => effective.includes(number)));
  const lasting = (role: Role, fault: Ending['fault'], isOfAll: boolean): readonly PromiseFacts[] => {
    const { diskObstacle: _, ...withDisk } = role;
    if (offer.without.includes(fault) || protectionOf(withDisk, { kind: fault }) !== null) return [];
    const [place, target] = hasSeveralRoles(plan) ? [` of ${role.name}`, `@${role.name}`] : ['', ''];
    const all = isOfAll && role.nodes.length > 1;
    const words = `that writes outlast ${fault === 'kill' ? 'a kill' : 'a power failure'}${all ? ' of all nodes' : ''}${place}`;
    const isHit = (nodes: readonly string[]): boolean =>
      role.nodes[all ? 'every' : 'some']((one) => nodes.includes(one));
    const own = endings.filter((one) => (fault === 'kill' || one.fault === fault) && isHit(one.nodes));
    const stake = writesAcross(facts, own);
    const obstacle =
      stake.count > 0 ? null : (protectionOf(role, { kind: fault }) ?? faultObstacle(fault, offer.can, offer));
    if (obstacle !== null) return [{ subject: promiseSubject(words), why: obstacle, isBarred: true }];
    const entry = `${fault}${target}${all ? `${target === '' ? '@' : ':'}all` : ''}`;
    const why = own.length === 0 ? `try --nemesis ${entry}` : 'nothing that was written before it was read after it';
    return [{ ...promise(words, stake, why), ...(own.length === 0 && { lacks: fault }) }];
  };
  return plan.roles
    .filter(({ isDataless }) => isDataless !== true)
    .flatMap((role) => [
      ...lasting(role, 'kill', false),
      ...(role.nodes.length > 1 ? lasting(role, 'kill', true) : []),
      ...lasting(role, 'power', true),
    ]);
}

/** Only the command of `eventually` knows the data of a user's own operations. It does not count if it has passed a sabotaged history. */
function writesAcross({ keptState = [], verdicts }: Sources['facts'], endings: readonly Ending[]): Stake {
  const windows = new Set(endings.map(({ window }) => window));
  if (keptState.length === 0 && verdicts.some((one) => one.checker === finalChecker && one.noticesSabotage !== false))
    return { count: windows.size, unit: 'fault' };
  const carried = keptState.flatMap((one) => one.carried).filter(({ window }) => windows.has(window));
  return { count: carried.reduce((sum, { keys }) => sum + keys, 0), unit: 'key' };
}

function failover({ plan, facts }: Sources): readonly PromiseFacts[] {
  const { silence, kill } = facts.failover ?? {};
  const promised = (own: FailoverFacts | undefined, faults: string): readonly PromiseFacts[] => {
    if (own === undefined) return [];
    const { atStake: count, longestGapMs: longestMs, why } = own;
    const stake = longestMs === null ? null : { count, unit: 'absence', longestMs };
    return [promise(`a failover${withinText(facts.times?.failover)} after ${faults}`, stake, why ?? '')];
  };
  const sparesKills = plan.offer?.without.includes('kill') === true;
  return [...promised(silence, 'a partition or pause'), ...(sparesKills ? [] : promised(kill, 'a kill'))];
}

/** Only the recovery from the last fault can convict. So if an earlier one was too slow, the run has not shown that the promise holds. */
function recovery({ plan, facts, faults, ops }: Sources): readonly PromiseFacts[] {
  if (!facts.system.promisesRecovery) return [];
  const time = timesOf(facts).recovery;
  const words = `recovery${withinText(time)}`;
  if (facts.skipsRecovery === true) return [promise(words, null, 'the run was cut short')];
  const windows = faults.filter(({ outcome }) => outcome !== 'no-target');
  const { timely, late } = earlyRecoveries({
    ops,
    // The faults of a dense run leave no time to recover.
    windows: plan.schedule.kind === 'windows' ? windows : [],
    nodes: clientNodes(plan),
    reads: facts.outages?.reads ?? [],
    withinMs: time.ms,
  });
  if (late !== null) {
    const kinds = partsOfWindow(late.window).map(faultName).join('+');
    const why = `${late.node} served nobody in that time after window ${late.window.number}, but only the last fault can convict; try "run --nemesis ${kinds}"`;
    return [promise(words, null, why)];
  }
  const hasFault = facts.windows.some(({ outcome }) => outcome === 'effective');
  return [promise(words, hasFault ? { count: timely + 1, unit: 'heal' } : null, 'no fault took effect')];
}

function reliance({ plan, ops }: Sources): readonly PromiseFacts[] {
  const events = plan.reliance === undefined ? [] : ops.flatMap((op) => nemesisEvent(op) ?? []);
  const proved = events.flatMap((one) => (one.phase === 'relied' && one.outcome === 'proved' ? one.reliedOn : []));
  const left = events.find((one) => one.phase === 'unrelied');
  const words = 'that nodes count in quorums after their faults';
  // More runs do not help against these reasons, so a sum of runs keeps them.
  if (left !== undefined)
    return [{ subject: promiseSubject(words), why: `for ${joined(left.nodes)}, ${left.reason}`, isBarred: true }];
  return proved.length === 0 ? [] : [promise(words, { count: new Set(proved).size, unit: 'node' }, '')];
}

/** A read or a plain write has the same effect if it is repeated at once. */
function deduplication({ plan: { offer, resendFraction }, facts, ops }: Sources): readonly PromiseFacts[] {
  if (offer?.can.includes('deduplication') !== true) return [];
  const harmless = ['write', ...(facts.outages?.reads ?? [])];
  const count = ops.filter(({ type, f }) => type === 'ok' && !harmless.includes(f)).length;
  const stake = count * resendFraction < resendsMin ? null : { count, unit: 'update' };
  const why = resendFraction === 0 ? 'try --resend 20' : 'too few were sent twice; raise --resend or --rate';
  return [
    promise(
      'deduplication of resent requests',
      stake,
      count === 0 ? 'that needs "cas", or a workload such as counter' : why,
    ),
  ];
}

function withinText(time: PromisedTime | undefined): string {
  return time?.isStated === true ? ` within ${time.ms / 1000} s` : '';
}

function promise(words: string, stake: Stake | null, why: string): PromiseFacts {
  const subject = promiseSubject(words);
  return stake === null || stake.count === 0 ? { subject, why } : { subject, stake };
}
