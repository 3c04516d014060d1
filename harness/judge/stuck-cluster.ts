import { counted } from '#foundation';
import { isTimeout } from './outages/error-meaning.ts';
import { type Outage, recoveryMs } from './outages/failure-streak.ts';
import type { LostKind } from './outages/operation-kinds.ts';
import { relianceText } from './outages/reliances.ts';
import type { Shortfall } from './proofs.ts';
import type { RunFacts } from './run-facts.ts';

/** Time without a successful operation after the final heal that counts as a stall when every node answers. */
export const stallMs = 20_000;
/** Completions that are recorded later than this (p99) blur the order of operations too much for `valid`. */
export const recorderLagMaxMs = 250;
/** Above this load per processor, nodes wait noticeably. */
export const hostLoadUsual = 3;

/** The sentence about a cluster that takes no write after all faults have ended, if it does not. */
export function noWriteIn(facts: RunFacts): readonly string[] {
  const outage = facts.outages?.withoutWrites ?? null;
  if (outage === null || hasStoppedNode(facts) || mayBeOfWrongData(outage, facts)) return [];
  return [
    `the cluster took no write ${during(outage)}: ${failures(outage, 'write')} through ${outage.nodes.join(', ')}${lastError(outage)}`,
  ];
}

const kindDoubts: Readonly<Record<NonNullable<LostKind['doubt']>, string>> = {
  'may-fail': 'a healthy cluster may give these answers too',
  'few-attempts': 'the clients could not try it for 20 s through each node',
  'never-worked': 'no client had tried it before the faults',
  'may-follow': 'a follower may answer in these words',
};

/** The kinds of operation that do not work again while others do, and that give the run this verdict. */
export function lostKindsIn(facts: RunFacts, verdict: 'invalid' | 'unknown'): readonly LostKind[] {
  const { lostKinds = [], withoutWrites = null } = facts.outages ?? {};
  if (withoutWrites !== null || hasStoppedNode(facts)) return [];
  return lostKinds
    .filter((kind) => !mayBeOfWrongData(kind, facts))
    .filter(({ doubt }) => (doubt === null && recoveryDoubt(facts) === null) === (verdict === 'invalid'));
}

/** Such as `no send succeeded for 20 s after all faults had ended`. */
export function lostKindText(kind: LostKind): string {
  const { name, request, nodes, forMs } = kind;
  const what = request === undefined ? `no ${name} succeeded` : `${nodes.join(', ')} did not serve ${request}`;
  return `${what} ${forMs < 1000 ? 'after all faults had ended' : during(kind)}`;
}

export function lostKindSentence(kind: LostKind, facts: RunFacts): string {
  const doubt = kind.doubt === null ? recoveryDoubt(facts) : `This is no proof, because ${kindDoubts[kind.doubt]}`;
  const attempts = `${failures(kind, 'attempt')} through ${kind.nodes.join(', ')}${lastError(kind)}`;
  return `${lostKindText(kind)}: ${attempts}${doubt === null ? '' : `. ${doubt}`}`;
}

/** The sentence about a connected quorum that took no write while the faults stayed as they were, if there is one. */
export function stopIn(facts: RunFacts): readonly string[] {
  const stop = facts.outages?.stop;
  if (stop === undefined || hasStoppedNode(facts) || mayBeOfWrongData(stop, facts)) return [];
  const under = stop.faults.length === 0 ? 'between two faults' : `during ${stop.faults.join(' and ')}`;
  return [
    `${stop.nodes.join(', ')} took no write for ${Math.floor(stop.forMs / 1000)} s ${under}, although they were up, connected and enough for a write: ${failures(stop, 'write')}${lastError(stop)}`,
  ];
}

/** Why that may be no violation; null: it is one. */
export function stopDoubt(facts: RunFacts): string | null {
  const doubt = facts.outages?.stop?.doubt;
  if (doubt === 'members') return 'This is no proof, because a change of members may not have reached all of them';
  return doubt === 'few-writes' ? 'This is no proof, because the clients tried too few writes' : recoveryDoubt(facts);
}

/** The sentence about a node on which the cluster could not rely after its faults, if there is one. */
export function unreliableNodesIn(facts: RunFacts): readonly string[] {
  const found = hasStoppedNode(facts) ? [] : (facts.reliances ?? []).filter(({ isUnreliable }) => isUnreliable);
  return found.filter((one) => !mayBeOfWrongData(one, facts)).map(relianceText);
}

/** A sentence for each node that answers nothing after all faults have ended. */
export function silentNodesIn(facts: RunFacts): readonly string[] {
  return (hasStoppedNode(facts) ? [] : (facts.outages?.silentNodes ?? [])).map(
    (outage) =>
      `${outage.nodes.join()} answered nothing ${during(outage)}: ${failures(outage, 'request')}${lastError(outage)}`,
  );
}

/** The sentence about a node without clients that fails its `ready` after all faults have ended, if one does. */
export function unreadyRoleIn(facts: RunFacts): readonly string[] {
  const { unreadyNode, unreadyMs: forMs = 0 } = facts;
  if (forMs < recoveryMs || hasStoppedNode(facts)) return [];
  return [`${unreadyNode} did not pass its check "ready" ${during({ forMs: recoveryMs })}`];
}

/** The sentence about nodes that pass messages on without end, if they do and it gives the run this verdict. */
export function messageLoopIn(facts: RunFacts, verdict: 'invalid' | 'unknown'): readonly string[] {
  if (facts.messageLoop === undefined) return [];
  const { nodes, packets, fromMs, toMs, isCut } = facts.messageLoop;
  // No fault excuses it, so it does not matter whether one is left.
  const doubt = recoveryDoubt({ ...facts, isFaultLeft: false });
  if ((doubt === null) !== (verdict === 'invalid')) return [];
  const sentence = `${nodes.join(', ')} kept passing messages to each other, far more than their clients asked for: ${packets} packets within ${((toMs - fromMs) / 1000).toFixed(1)} s. The simulator then ${isCut ? 'cut' : 'slowed'} their links, so that the run could end`;
  return [doubt === null ? sentence : `${sentence}. ${doubt}`];
}

/** The rule for runs that have no facts about outages. */
export function stallIn({ final, alarms, notHealed, outages }: RunFacts): readonly string[] {
  if (outages !== undefined) return [];
  if (alarms.length > 0 || notHealed.length > 0) return []; // other rows name these causes
  return final !== null && final.wanted > 0 && final.ok === 0 && final.waitedMs >= stallMs
    ? [
        `no final read succeeded within ${Math.round(final.waitedMs / 1000)} s although everything was healed and every node answered`,
      ]
    : [];
}

/** Recovery is required only if the record is consistent and shows that everything was healed. */
export function isHeldToRecovery({ system, contradictions, notHealed }: RunFacts): boolean {
  return system.promisesRecovery && contradictions.length === 0 && notHealed.length === 0;
}

/** Why a cluster that is stuck may not have violated anything; null: it has. */
export function recoveryDoubt(facts: RunFacts): string | null {
  const { system, contradictions, isFaultLeft, outages, hostLoad, recorderLagP99Ms: lagMs } = facts;
  if (!system.promisesRecovery) return 'With "promisesRecovery: true" in the definition, this is a violation';
  const despite = 'Despite "promisesRecovery", this is no proof, because';
  if (contradictions.length > 0) return `${despite} the record of the run is wrong`;
  if (isFaultLeft === true) return `${despite} a fault may still have been in force`;
  const isQuiet = hostLoad !== null && hostLoad <= hostLoadUsual && lagMs !== null && lagMs <= recorderLagMaxMs;
  return outages?.isSimulated === true || isQuiet ? null : `${despite} this machine may have been overloaded`;
}

/** The finding about a stuck cluster. It has an id of its own if only the load of the machine keeps it from being a violation. */
export function stuckFinding(sentence: string, facts: RunFacts, hasOtherDoubt = false): Shortfall {
  const isOfLoad = !hasOtherDoubt && recoveryDoubt({ ...facts, hostLoad: 0, recorderLagP99Ms: 0 }) === null;
  return { sentence, ...(isOfLoad && { reasonId: 'maybeOverloaded' }) };
}

export function withRecoveryDoubt(sentences: readonly string[], facts: RunFacts): readonly Shortfall[] {
  const doubt = recoveryDoubt(facts);
  return doubt === null ? [] : sentences.map((sentence) => stuckFinding(`${sentence}. ${doubt}`, facts));
}

/** A node that has stopped is a finding of its own. The built-in node stops at an alarm, but a defined one may only log it and go on. */
export function hasStoppedNode({ alarms, unexpectedExits, isExitViolation = false }: RunFacts): boolean {
  return alarms.some(({ isGeneric = false }) => isGeneric || !isExitViolation) || unexpectedExits.length > 0;
}

/** Wrong data can be the reason why writes are refused, as in a bank that has lost its money. It is no reason to give no answer. */
function mayBeOfWrongData(outage: Outage, { verdicts }: RunFacts): boolean {
  const { lastError: error, lastErrorKind: errorKind } = outage;
  return !isTimeout({ error, errorKind }) && verdicts.some(({ verdict }) => verdict.kind === 'invalid');
}

function during({ forMs }: Pick<Outage, 'forMs'>): string {
  return `for ${Math.floor(forMs / 1000)} s after all faults had ended`;
}

function failures({ attempts }: Outage, noun: string): string {
  return `${counted(attempts, noun)} failed`;
}

function lastError({ lastError: error }: Outage): string {
  return error === '' ? '' : ` (the last error: ${error})`;
}
