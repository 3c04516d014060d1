import type { ReasonId } from '#foundation';
import type { AuditFinding, Outage, OutageDoubt } from '#interfaces';
import { outageRow } from '../rules.ts';
import type { RunFacts } from '../run-facts.ts';
import { outageSentence } from './outage-words.ts';
import { outagesOfRun } from './outages-of-run.ts';

/** Completions that are recorded later than this (p99) blur the order of operations too much for `valid`. */
export const recorderLagMaxMs = 250;
/** Above this load per processor, nodes wait noticeably. */
export const hostLoadUsual = 3;

export type OutageFinding = AuditFinding & Readonly<{ outage: Outage }>;
type Doubt = Readonly<{ text: string; reasonId?: ReasonId }>;

const ownDoubts: Readonly<Record<OutageDoubt, string>> = {
  'may-fail': 'a healthy cluster may give these responses too',
  'few-attempts': 'the clients could not try it long enough through each node',
  'never-worked': 'no client had tried it before the faults',
  'may-follow': 'a follower may answer in these words',
  'few-writes': 'the clients tried too few writes',
  members: 'a change of members may not have reached all of them',
};

/** The findings about outages that give a run this verdict, the most telling one first. Pure. */
export function outageFindings(facts: RunFacts, verdict: 'invalid' | 'unknown'): readonly OutageFinding[] {
  const found = outagesOfRun(facts)
    .flatMap((outage) => judgeOutage(outage, facts) ?? [])
    .filter((finding) => finding.verdict === verdict);
  // A node that is silent explains a doubtful loss of one operation.
  const rank = ({ outage }: OutageFinding): number => (['messages', 'writes', 'answers'].includes(outage.what) ? 0 : 1);
  return verdict === 'invalid' ? found : found.toSorted((one, other) => rank(one) - rank(other));
}

/** An outage is a violation unless a doubt remains. Null: it has a doubt, and another rule reports it then. Pure. */
export function judgeOutage(outage: Outage, facts: RunFacts): OutageFinding | null {
  const doubt = doubtOf(outage, facts);
  const verdict = doubt === null ? 'invalid' : 'unknown';
  const row = outageRow(outage.what, verdict);
  if (row === undefined) return null;
  const sentence = outageSentence(outage);
  if (doubt === null)
    return { row, verdict, sentence, outage, ...(outage.what === 'starts' && { node: outage.nodes.join() }) };
  // The cluster may not have been a quorum, so another run can make up for this one.
  const mayBeHealthy = outage.what === 'failover' && outage.doubt !== null;
  return {
    row,
    verdict,
    sentence: outage.what === 'final reads' ? sentence : `${sentence}. ${doubt.text}`,
    outage,
    ...(doubt.reasonId !== undefined && { reasonId: doubt.reasonId }),
    ...(!mayBeHealthy && { isComplaint: true }),
  };
}

/** Why the outage may be no violation; null: it is one. */
function doubtOf({ what, doubt, time, forMs, hasEnded }: Outage, facts: RunFacts): Doubt | null {
  const { system, contradictions, isFaultLeft = false, outages, hostLoad, recorderLagP99Ms: lagMs } = facts;
  const despite = 'Despite "promisesRecovery", this is no proof, because';
  if (doubt !== null) {
    const text = `This is no proof, because ${ownDoubts[doubt]}`;
    return doubt === 'may-follow' ? { text, reasonId: 'maybeFollower' } : { text };
  }
  if (!system.promisesRecovery)
    return {
      text: 'With "promisesRecovery: true" in the definition, this is a violation',
      reasonId: 'unpromisedRecovery',
    };
  if (contradictions.length > 0) return { text: `${despite} the record of the run is wrong` };
  if (time?.isStated === false && (hasEnded === true || forMs < time.waitMs)) {
    const text = `${hasEnded ? 'It then recovered' : 'It may only be slow'}, and the definition states no "${time.key}"`;
    return { text, reasonId: 'unstatedTime' };
  }
  // Not one read has succeeded in the whole time for a recovery, which no load explains.
  if (what === 'final reads') return null;
  // No fault excuses endless messages.
  if (isFaultLeft && what !== 'messages') return { text: `${despite} a fault may still have been in force` };
  const isQuiet = hostLoad !== null && hostLoad <= hostLoadUsual && lagMs !== null && lagMs <= recorderLagMaxMs;
  if (outages?.isSimulated === true || isQuiet) return null;
  return { text: `${despite} this machine may have been overloaded`, reasonId: 'maybeOverloaded' };
}
