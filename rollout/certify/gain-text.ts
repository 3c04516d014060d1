import type { AnswerPart } from '#foundation';
import type { ComparedLatency } from '../measure/compared-latency.ts';
import type { Certificate } from './certificate.ts';

type Gained = Pick<Certificate, 'gain' | 'delaysFrom' | 'today' | 'candidate' | 'change' | 'trials'>;

/** The line of the screen. A full screen keeps it only if it has a result. */
export function gainPart(certificate: Gained): AnswerPart {
  const items = gainSentences(certificate).join(' ');
  return { label: 'Gain', items: items === '' ? [] : [items], itemsMin: certificate.gain === null ? 0 : 1 };
}

/** What the measurement of the latency says about the change. Empty: there is no change, or no nodes have run for it. Pure. */
export function gainSentences({ gain, delaysFrom, today, candidate, change, trials }: Gained): readonly string[] {
  if (gain === null) {
    const lacksDelays = delaysFrom === null && today !== candidate && trials.length > 0;
    return lacksDelays ? ['The latency of writes is measured only with --latency.'] : [];
  }
  if (gain.outcome === 'unmeasured') return [`The latency of writes was not measured: ${gain.why}.`];
  const [next, old] = [msText(gain.candidate.medianMs), msText(gain.today.medianMs)];
  const times = `a write takes ${next} ms in place of ${old}${change?.isTodayAssumed === true ? ' with majorities' : ''}`;
  if (gain.outcome === 'unfair')
    return [
      `Unknown. With your delays, ${times}, but that is no fair comparison.`,
      `The leader could not be moved: it was ${gain.candidate.leader} with the new quorums, and ${gain.today.leader} with today's.`,
    ];
  const busy = gain.wasBusy === true ? ['This machine was busy, so measure again on an idle one.'] : [];
  const verdicts = {
    faster: [`With your delays, ${times}.`],
    slower: [`A loss. With your delays, ${times}.`],
    same: [`None was seen. With your delays, ${times}, which is within the noise.`],
  };
  return [...verdicts[gain.outcome], ...slowerClients(gain), ...otherLeader(gain), ...busy];
}

/** The median hides a minority of the clients that waits this many times as long as today, and this many ms longer. */
const clearLoss = { factor: 1.25, ms: 5 } as const;

function slowerClients({ outcome, today, candidate }: ComparedLatency): readonly string[] {
  const slower = candidate.clients.flatMap(({ node, medianMs }) => {
    const oldMs = today.clients.find((one) => one.node === node)?.medianMs ?? medianMs;
    return medianMs > clearLoss.factor * oldMs && medianMs > oldMs + clearLoss.ms ? node : [];
  });
  if (outcome === 'slower' || slower.length === 0) return [];
  return [`Writes at ${new Intl.ListFormat('en-GB').format(slower)} get slower.`];
}

function otherLeader({ candidate: { leader, isLeaderInPlace } }: ComparedLatency): readonly string[] {
  return isLeaderInPlace ? [] : [`The leader was ${leader}, and could not be moved to yours.`];
}

/** A time without its unit, with a decimal only below 10 ms. */
export function msText(ms: number): string {
  return ms < 9.95 ? ms.toFixed(1) : String(Math.round(ms));
}

/** The field `measured` of a certificate. Pure. */
export function measuredTimes(
  gain: Certificate['gain'],
  names: Pick<Certificate, 'today' | 'candidate'>,
): Certificate['measured'] {
  if (gain === null || gain.outcome === 'unmeasured') return [];
  return (['today', 'candidate'] as const).map((one) => ({ setting: names[one], medianMs: gain[one].medianMs }));
}
