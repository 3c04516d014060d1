import type { FaultStage, Grudge } from '#interfaces';
import { cutClients, grudgeOf, without } from '../grudge.ts';
import type { NamedQuorums } from './named-quorums.ts';
import { cutOff, quorumPartition } from './quorum-cuts.ts';
import type { QuorumMoment } from './quorum-moment.ts';
import { type TightSets, tightSets } from './tight-sets.ts';

type TightVariant = 'tight-classic' | 'tight-fast';

/**
 * The stages in which exactly one phase-2 quorum decides, no other node learns the decision, and exactly one phase-1
 * quorum has to find it. If the quorums do not allow this around the current leader, another node becomes leader first.
 * null: they allow it around no node. Pure.
 */
export function tightStages(
  variant: TightVariant,
  quorums: NamedQuorums,
  { leader, order }: QuorumMoment,
): readonly FaultStage[] | null {
  const path = variant === 'tight-classic' ? 'classic' : 'fast';
  const stagesAround = variant === 'tight-classic' ? tightClassic : tightFast;
  for (const candidate of [leader, ...without(order, [leader])]) {
    const sets = tightSets(quorums, path, { leader: candidate, order });
    const stages = sets === null ? null : stagesAround(quorums, candidate, sets);
    if (stages === null) continue;
    return candidate === leader ? stages : [...handOverStages(candidate, quorums.nodes, path), ...stages];
  }
  return null;
}

/**
 * Long enough for earlier messages to reach the other nodes, and too short for the leader to open a fast round again.
 */
const exactQuorumMs = 100;
/** Shorter than any election timeout: a node that is paused for this time resumes as a follower. */
const asleepMs = 120;
const untilClassicMs = 2_000;
/** Long enough to finish earlier requests of its clients. */
const clientlessMs = 20;
/**
 * Shorter than an election timeout, so no node suspects the leader yet. After that time most clients are waiting and send
 * no new requests.
 */
const muteMs = 220;

/**
 * One voter, which is also in the next phase-1 quorum, is paused. The others vote, and nothing is decided. It resumes
 * when no node receives the leader's messages any more, and votes for all waiting requests. So the leader alone learns the
 * decisions. With few voters the leader could not end a fast round. So fast decisions are prevented first, until the
 * leader gives up fast rounds. Unsafe quorums may share no voter. Then the next leader decides the same instances again.
 */
function tightClassic(quorums: NamedQuorums, leader: string, sets: TightSets): readonly FaultStage[] {
  const { nodes } = quorums;
  const sleeper = sets.shared.at(-1);
  const exact = quorumPartition('tight-classic', cutOff(nodes, sets.voters));
  const voting: FaultStage = { name: 'an exact classic quorum', faults: [exact], forMs: exactQuorumMs };
  const deciding: readonly FaultStage[] =
    sleeper === undefined
      ? [{ ...voting, clientsAt: [leader] }]
      : [voting, { name: 'one voter sleeps', faults: [exact, { kind: 'pause', nodes: [sleeper] }], forMs: asleepMs }];
  return [
    ...(quorums.has('fast') && nodes.length > 2 ? [noFastDecisionStage(quorums, leader)] : []),
    ...deciding,
    unannouncedStage('tight-classic', nodes, sets),
  ];
}

/**
 * In a fast round voters do not need the leader. Until they time out, decisions accumulate that only the leader knows.
 * Meanwhile no client reaches the leader, because requests that only it receives would put its votes out of order.
 */
function tightFast({ nodes }: NamedQuorums, leader: string, sets: TightSets): readonly FaultStage[] {
  const outside = cutOff(nodes, sets.voters);
  const muted = grudgeOf(
    nodes.map((node) => [
      node,
      [...(outside[node] ?? []), ...(sets.voters.includes(node) && node !== leader ? [leader] : [])],
    ]),
  );
  const clientless = quorumPartition('tight-fast', cutClients([leader]));
  return [
    { name: 'no client reaches the leader', faults: [clientless], forMs: clientlessMs },
    {
      name: 'an exact fast quorum, the leader mute',
      faults: [clientless, quorumPartition('tight-fast', muted)],
      forMs: muteMs,
    },
    unannouncedStage('tight-fast', nodes, sets),
  ];
}

function unannouncedStage(variant: TightVariant, nodes: readonly string[], sets: TightSets): FaultStage {
  const faults = [quorumPartition(variant, untold(nodes, sets))];
  return { name: 'an exact phase-1 quorum', faults, forMs: null, untilLedBy: sets.reporters };
}

/**
 * The reporters communicate only with each other. The other voters receive messages from them, and all other nodes
 * receive nothing.
 */
function untold(nodes: readonly string[], { voters, reporters }: TightSets): Grudge {
  const heardBy = (node: string): readonly string[] => {
    if (reporters.includes(node)) return reporters;
    return voters.includes(node) ? voters : [node];
  };
  return grudgeOf(nodes.map((node) => [node, without(nodes, heardBy(node)).filter((from) => from !== node)]));
}

/**
 * The other nodes receive messages only from the leader. Clients cannot reach a node whose proposals would still reach a
 * fast quorum.
 */
function noFastDecisionStage(quorums: NamedQuorums, leader: string): FaultStage {
  const { nodes } = quorums;
  const star = grudgeOf(nodes.map((node) => [node, node === leader ? [] : without(nodes, [node, leader])]));
  const heardByMany = nodes.filter((node) => node === leader || quorums.hold('fast', [leader, node]));
  const faults = [quorumPartition('tight-classic', star), quorumPartition('tight-classic', cutClients(heardByMany))];
  return { name: 'no fast decision', faults, forMs: untilClassicMs, untilRound: 'classic' };
}

/** Longer than most election timeouts. */
const aloneMs = 700;
/** A new fast round can take a while. */
const untilLeaderMs = 3_000;
/** Enough time for requests that waited for a leader. */
const settledMs = 500;

/**
 * Makes `successor` the leader, in a fast round if `roundKind` is fast. While all other nodes are down, it becomes a
 * candidate. When they return, it contacts them before any of them can time out.
 */
function handOverStages(
  successor: string,
  nodes: readonly string[],
  roundKind: 'classic' | 'fast',
): readonly FaultStage[] {
  const others = without(nodes, [successor]);
  const kind = roundKind === 'fast' ? ({ untilRound: 'fast' } as const) : {};
  return [
    { name: `all but ${successor} are down`, faults: [{ kind: 'kill', nodes: others }], forMs: aloneMs },
    { name: `${successor} is to lead`, faults: [], forMs: untilLeaderMs, untilLedBy: [successor], ...kind },
    { name: `${successor} leads`, faults: [], forMs: settledMs },
  ];
}
