import { medianInterval } from '#foundation';
import { typicalTime, type WriteTimes } from './write-times.ts';

/** The measured time of a write with one setting, in ms. */
export type SettingLatency = Readonly<{
  /** The median over the nodes with clients, and the range of the middle half of the writes. */
  medianMs: number;
  lowMs: number;
  highMs: number;
  /** The median at each of those nodes. */
  clients: readonly Readonly<{ node: string; medianMs: number; writes: number }>[];
  /** The node that led. Null: the system has no leader. */
  leader: string | null;
  /** Whether that is the leader of `--latency`, or a node with the same delays, votes and clients. True without a leader. */
  isLeaderInPlace: boolean;
}>;

/**
 * The latency of writes with both settings. `same`: the difference is within the noise. `unfair`: the leaders were in different places, so
 * the times say nothing about the quorums.
 */
export type ComparedLatency = Readonly<{
  outcome: 'faster' | 'slower' | 'same' | 'unfair';
  today: SettingLatency;
  candidate: SettingLatency;
}>;

/** `leaders`: the nodes that were wanted as leaders. */
export type TimedSetting = WriteTimes & Readonly<{ leaders: readonly string[] }>;

/** Two clusters with the same quorums differ by about this much, also if each is steady. */
const noise = { share: 0.05, ms: 1 } as const;

/**
 * Compares the times at those of the `clients` where writes succeeded with both settings. Null: there are none. `areAlike`: whether two
 * leaders are in the same place. Pure.
 */
export function comparedLatency(
  timed: Readonly<Record<'today' | 'candidate', TimedSetting>>,
  clients: readonly string[],
  areAlike: (one: string, other: string) => boolean,
): ComparedLatency | null {
  const both = [timed.today, timed.candidate];
  const shared = clients.filter((name) => both.every((one) => one.clients.some(({ node }) => node === name)));
  if (shared.length === 0) return null;
  const [today, candidate] = [settingLatency(timed.today, shared), settingLatency(timed.candidate, shared)];
  const isFair =
    (today.isLeaderInPlace && candidate.isLeaderInPlace) || areAlike(today.leader ?? '', candidate.leader ?? '');
  return { outcome: isFair ? differenceOf(today, candidate) : 'unfair', today, candidate };
}

function settingLatency(timed: TimedSetting, shared: readonly string[]): SettingLatency {
  const { leader, leaders } = timed;
  const { median, low, high } = typicalTime(timed, shared);
  const clients = timed.clients
    .filter(({ node }) => shared.includes(node))
    .map(({ node, writesMs }) => ({ node, medianMs: medianInterval(writesMs).median, writes: writesMs.length }));
  const isLeaderInPlace = leader === null || leaders.includes(leader);
  return { medianMs: median, lowMs: low, highMs: high, clients, leader, isLeaderInPlace };
}

function differenceOf(today: SettingLatency, candidate: SettingLatency): ComparedLatency['outcome'] {
  const gainMs = today.medianMs - candidate.medianMs;
  const doOverlap = today.lowMs <= candidate.highMs && candidate.lowMs <= today.highMs;
  if (doOverlap || Math.abs(gainMs) < Math.max(noise.ms, noise.share * today.medianMs)) return 'same';
  return gainMs > 0 ? 'faster' : 'slower';
}
