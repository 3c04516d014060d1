import type { MessageGate } from '#interfaces';
import { without } from '../grudge.ts';
import type { Probing } from './probe-leaders.ts';

/** The times for the answers to a message. The shortest one that will do keeps a write below the timeouts of its proposer. */
const hopsMs = [10, 30, 90] as const;
/** For the messages that were held, and for the answer that they bring. */
const drainMs = 100;
const triesMax = 3;

/** Measures the quorums of nodes without a leader. Each of them counts for itself, so each gets too few nodes, just enough, and after a restart too few again. */
export async function probeProposers(probing: Probing): Promise<void> {
  const { stage, station, holders, note } = probing;
  await probeEachWithTooFew(probing);
  await probing.settle();
  for (let open = station.fronts(), isFirst = true; open.length > 0; isFirst = false) {
    const spared = isFirst ? [...holders, ...station.nodes] : [...without(station.nodes, open), ...open.slice(1)];
    const enough = station.shrunk(spared, (nodes) => station.holdsBoth(nodes)) ?? station.nodes;
    const fronts = open.filter((node) => enough.includes(node));
    open = without(open, fronts);
    await stage.keepOnly(enough, station.nodes, 'partition');
    // One node may refuse as a follower of a leader that the definition does not name.
    let hasWorked = await stage.writes(station.fronts(enough), enough, stage.patienceMs);
    note(...station.probesOfBoth(enough, hasWorked));
    if (isFirst && hasWorked) await probing.readOld(station.fronts(enough));
    for (const front of fronts) {
      hasWorked &&= await stage.writes([front], enough, triesMax * stage.answerMs);
      if (!hasWorked) note(...station.probesOfBoth(enough, false).map((probe) => ({ ...probe, isCertain: false })));
    }
  }
  await stage.restartAll(station.nodes);
  await probeEachWithTooFew(probing);
}

async function probeEachWithTooFew(probing: Probing): Promise<void> {
  const { station } = probing;
  const canChoose = (nodes: readonly string[]): boolean => station.holdsBoth(nodes) || station.holds('fast', nodes);
  for (let open = station.fronts(); open.length > 0; ) {
    const tooFew = station.grown([...open, ...station.nodes], canChoose) ?? [];
    const fronts = open.filter((node) => tooFew.includes(node));
    open = fronts.length === 0 ? open.slice(1) : without(open, fronts);
    if (fronts.length > 0) await probeTooFew(probing, tooFew, fronts);
  }
}

async function probeTooFew(probing: Probing, tooFew: readonly string[], fronts: readonly string[]): Promise<void> {
  const { stage, station, note } = probing;
  await probing.settle();
  // After the write of a rival, a proposer cannot go on with a round that it has prepared earlier.
  const rivals = station.fronts(without(station.nodes, tooFew));
  const keys = fronts.map(() => stage.clients.freshKey());
  for (const key of rivals.length === 0 ? [] : keys)
    await stage.insist(rivals, () => ({ f: 'write', key }), { withinMs: triesMax * stage.answerMs });
  await stage.keepOnly(tooFew, station.nodes, 'partition');
  const phase = station.holds('classic', tooFew) ? 'phase1' : 'classic';
  for (const [place, front] of fronts.entries()) {
    const request = { f: 'write', key: keys[place] ?? '' } as const;
    const answer = await stage.insist([front], () => request, { withinMs: stage.answerMs, answering: tooFew });
    const seen = { hasWorked: answer !== null, isCertain: phase === 'classic' };
    // If the set lacks both quorums, its refusal shows only the larger one.
    const lacksPhase1 = phase === 'classic' && answer === null && !station.holds('phase1', tooFew);
    note(station.probe(phase, tooFew, seen), ...(lacksPhase1 ? [station.probe('phase1', tooFew, seen)] : []));
  }
  await stage.release();
}

/**
 * A partition shows only the larger of the two quorums that a write needs. So each proposer that needs two round trips for a write gets all
 * answers in one of them, and only some in the other.
 */
export async function probeRoundTrips(probing: Probing, gate: MessageGate): Promise<void> {
  const { station, note } = probing;
  const all = station.nodes;
  for (const front of station.fronts()) {
    let hopMs: number = hopsMs[0];
    const works = async (tries: number, ...trips: readonly (readonly string[])[]): Promise<boolean> =>
      tries > 0 && ((await writesIn(probing, gate, { front, hopMs }, trips)) || (await works(tries - 1, ...trips)));
    let hasTwoTrips = false;
    for (hopMs of hopsMs) {
      if (await works(1, all)) break;
      hasTwoTrips = await works(triesMax, all, all);
      if (hasTwoTrips) break;
    }
    if (!hasTwoTrips) continue;
    for (const phase of ['phase1', 'classic'] as const) {
      const others = without(all, [front]);
      const holds = (nodes: readonly string[]): boolean => station.holds(phase, nodes);
      for (const some of [station.grown([front, ...others], holds), station.shrunk(others, holds)]) {
        if (some?.includes(front) !== true) continue;
        const trips = phase === 'phase1' ? [some, all] : [all, some];
        const hasWorked = await works(holds(some) ? triesMax : 1, ...trips);
        note(station.probe(phase, some, { hasWorked, isCertain: false }));
      }
    }
  }
}

/** Whether a write succeeds if only these nodes answer in each round trip. */
async function writesIn(
  { stage, station }: Probing,
  gate: MessageGate,
  { front, hopMs }: Readonly<{ front: string; hopMs: number }>,
  trips: readonly (readonly string[])[],
): Promise<boolean> {
  let hasWritten = false;
  gate.hold([]);
  const { answer, giveUp } = stage.clients.ask(front, { f: 'write', key: stage.clients.freshKey() });
  void answer.then(({ isOk, isWrite }) => (hasWritten = isOk && isWrite));
  try {
    await stage.sleep(hopMs);
    for (const answering of trips) {
      gate.pass({ from: [front], to: station.nodes });
      await stage.sleep(hopMs);
      gate.pass({ from: answering, to: [front] });
      await stage.sleep(hopMs);
    }
    return hasWritten;
  } finally {
    gate.open();
    await stage.sleep(drainMs).finally(giveUp);
  }
}
