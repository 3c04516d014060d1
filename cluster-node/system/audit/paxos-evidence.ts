import { tightEvidence } from '#definitions';
import { systemText, usesFastRounds } from '#quorums';
import type { PaxosFacts } from './paxos-facts.ts';

/** Describes the run's evidence about rounds and quorums. */
export function paxosEvidence({ setting, protocol, tight, quorumChanges }: PaxosFacts): readonly string[] {
  const { fast, classic, collisions, recoveries } = protocol;
  const decided = usesFastRounds(setting)
    ? `${fast} instances were decided in fast rounds and ${classic} in classic ones, with ${collisions} collisions and ${recoveries} recoveries.`
    : `${classic} instances were decided in classic rounds.`;
  return [
    decided,
    ...(quorumChanges.count > 0
      ? [
          `The quorums were changed ${quorumChanges.count} times, and ${quorumChanges.decided} instances were decided with quorums other than ${systemText(setting)}.`,
        ]
      : []),
    ...tightEvidence(tight, setting),
  ];
}

/** The rows of the table "Protocol" in the summary. */
export function paxosRows({ protocol, tight }: PaxosFacts): readonly (readonly (string | number)[])[] {
  const picks = Object.entries(protocol.picks).map(([name, count]) => `${name} ${count}`);
  return [
    ['decided in fast rounds', protocol.fast],
    ['decided in classic rounds', protocol.classic],
    ['collisions', protocol.collisions],
    ['recoveries', protocol.recoveries],
    ['picks', picks.join(', ')],
    ['tight events', `${tight.classic} classic, ${tight.fast} fast`],
  ];
}
