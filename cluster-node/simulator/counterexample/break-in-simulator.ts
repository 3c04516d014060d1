import { isRound, roundKind, roundOwner } from '#cluster-node';
import { type NodeSet, nodeNames, nodeSetOf, quorumFamily } from '#quorums';
import { eventsAround, type RecordedEvent, RunRecorder } from '../diagram/index.ts';
import { simulate } from '../hunt/simulate.ts';
import type { SimOutcome, SimScenario } from '../scenario/index.ts';
import { contenderOf, type Evidence, type ExpectedChoice, type Fingerprint, votesIn } from './fingerprint.ts';

/** A simulated run that continued after the first violation until healing. */
export type SimulatedBreak = Readonly<{
  outcome: SimOutcome;
  events: readonly RecordedEvent[];
  evidence: Evidence;
}>;

/**
 * Runs a scenario for unsafe quorums. No oracle ends the run, so that both values can be chosen and returned to
 * clients.
 */
export function breakInSimulator(scenario: SimScenario): SimulatedBreak {
  const observer = new RunRecorder();
  const outcome = simulate(scenario, { observer, onViolation: () => undefined });
  const events = eventsAround(observer.events, null, false).filter(({ atMs }) => atMs < scenario.healAtMs);
  return { outcome, events, evidence: evidenceIn(events, nodeNames(scenario.system)) };
}

/**
 * The fingerprint of the violation in a scenario: the first instance with two chosen values, or the first coordinator
 * that stops because two values may be chosen. null: neither occurs.
 */
export function simulatedFingerprint(scenario: SimScenario): Fingerprint | null {
  const { evidence } = breakInSimulator(scenario);
  const twice = chosenTwice(scenario, evidence);
  if (twice !== null) return twice;
  const [pick] = scenario.onBrokenPick === 'stop' ? evidence.brokenPicks : [];
  if (pick === undefined) return null;
  const { instance, node, reporters } = pick;
  return { instance, chosen: [], alarm: { coordinator: node, reporters } };
}

function evidenceIn(events: readonly RecordedEvent[], names: readonly string[]): Evidence {
  const nameOf = (node: number): string => names[node] ?? '';
  return {
    votes: events.flatMap((event) => (event.kind === 'durable' ? votesIn(nameOf(event.node), event.records) : [])),
    brokenPicks: events.flatMap((event) => {
      if (event.kind !== 'trace' || event.trace.kind !== 'pick' || event.trace.case !== 'broken') return [];
      const { instance, reports } = event.trace;
      return [{ node: nameOf(event.node), instance, reporters: reports.map(({ from }) => from) }];
    }),
  };
}

/** Counts the votes in the order in which they were written to disk. */
function chosenTwice({ system }: SimScenario, { votes }: Evidence): Fingerprint | null {
  const names = nodeNames(system);
  const family = quorumFamily(system);
  const voters = new Map<string, string[]>();
  const choices = new Map<number, ExpectedChoice[]>();
  for (const { node, instance, round, value } of votes) {
    const contender = contenderOf(value);
    if (contender === null || !isRound(round)) continue;
    const ballot = `${instance} ${round} ${value}`;
    const quorum = [...(voters.get(ballot) ?? []), node];
    voters.set(ballot, quorum);
    const kind = roundKind(round);
    const set: NodeSet = nodeSetOf(quorum, names);
    const chosen = choices.get(instance) ?? [];
    if (!(kind === 'fast' ? family.isFast(set) : family.isClassic(set))) continue;
    if (chosen.some((choice) => choice.contender === contender)) continue;
    const sorted = names.filter((name) => quorum.includes(name));
    const choice = { contender, roundKind: kind, coordinator: names[roundOwner(round)] ?? '', quorum: sorted };
    choices.set(instance, [...chosen, choice]);
    if (chosen.length > 0) return { instance, chosen: [...chosen, choice], alarm: null };
  }
  return null;
}
