import type { Op, Operation } from '#checker';
import { counted } from '#foundation';
import type { NemesisEvent } from '#nemesis';
import { keysWritten } from '#workloads';
import { nemesisEvent } from '../fault-windows.ts';
import type { RunWorkload } from '../workloads.ts';
import { attemptsMin } from './failure-streak.ts';
import { isJudged } from './outages.ts';

/** A quorum, the `nodes`, that took no write at once when the nodes of `without` were taken away. Faults had hit those of `reliedOn`. */
export type Reliance = Readonly<{
  nodes: readonly string[];
  reliedOn: readonly string[];
  without: readonly string[];
  by: 'pause' | 'partition';
  /** From the first absence to the end of the last one. The cluster was whole between them. */
  sinceMs: number;
  forMs: number;
  /** The length of the last absence. */
  lastMs: number;
  /** The writes that the quorum did not take while the others were away. */
  attempts: number;
  lastError: string;
  hasEnded: boolean;
  /** Whether a node has not recovered in its time. Otherwise the system may be slow by design, or the clients have tried too little. */
  isUnreliable: boolean;
}>;

type Sources = Readonly<{
  ops: readonly Op[];
  operations: readonly Operation[];
  workload: Pick<RunWorkload, 'partOf'>;
}>;
type Absence = Extract<NemesisEvent, { phase: 'away' }> & Readonly<{ from: Op; to: Op }>;

/** Each time at which the run made the cluster depend on some nodes, and the first absence of the others got no write. Pure. */
export function reliancesIn({ ops, operations, workload }: Sources): readonly Reliance[] {
  const writesIn = ({ from, to, nodes }: Absence): readonly Operation[] =>
    operations.filter(({ process, f, key, input, node, type, invokeIndex }) => {
      if (invokeIndex < from.index || invokeIndex > to.index || !nodes.includes(node ?? '')) return false;
      const part = workload.partOf(Number(process));
      const canTell = type !== 'fail' || part.operations[f]?.refusedBy !== 'value';
      return canTell && isJudged(part) && keysWritten(part, { f, key, value: input }).length > 0;
    });
  return roundsIn(ops).flatMap(({ absences, outcome }): readonly Reliance[] => {
    const [first, last] = [absences[0], absences.at(-1)];
    if (first === undefined || last === undefined || first === last) return [];
    const isTaken = ({ type, completeIndex }: Operation, { to }: Absence): boolean =>
      type === 'ok' && (completeIndex ?? Infinity) < to.index;
    const failed = absences.flatMap((one) => writesIn(one).filter((write) => !isTaken(write, one)));
    const ofLast = writesIn(last);
    const hasEnded = outcome !== 'stuck' || ofLast.some((write) => isTaken(write, last));
    const isTried = (hasEnded ? failed : ofLast).length >= attemptsMin;
    const { nodes, reliedOn, without, by } = last;
    const [sinceMs, toMs] = [first.from.timeNs / 1e6, last.to.timeNs / 1e6];
    return [
      {
        nodes,
        reliedOn,
        without,
        by,
        sinceMs,
        hasEnded,
        forMs: toMs - sinceMs,
        lastMs: toMs - last.from.timeNs / 1e6,
        attempts: failed.length,
        lastError: failed.findLast(({ error }) => error !== null)?.error ?? '',
        isUnreliable: isTried && (outcome === 'cured' || !hasEnded),
      },
    ];
  });
}

/** Such as `n3 has not recovered: with n2 paused, n1 and n3 took no write for 90 s`. */
export function relianceText({ nodes, reliedOn, without, by, forMs, lastMs, hasEnded }: Reliance): string {
  const [head, core] = [`${reliedOn.join(' or ')} has not recovered`, joined(nodes)];
  const away = `${joined(without)} ${by === 'pause' ? 'paused' : 'cut off'}`;
  if (!hasEnded) return `${head}: with ${away}, ${core} took no write for ${Math.floor(lastMs / 1000)} s`;
  return `${head}: for ${Math.floor((forMs - lastMs) / 1000)} s, ${core} took no write with ${away} briefly. Only a longer absence cured that`;
}

/** The evidence of a run: on which nodes the cluster could rely, and which were not tested. */
export function relianceNotes(ops: readonly Op[]): readonly string[] {
  const events = ops.flatMap((op) => nemesisEvent(op) ?? []);
  const proved = events.flatMap((event) =>
    event.phase === 'relied' && event.outcome === 'proved' ? [event.reliedOn] : [],
  );
  const nodes = joined([...new Set(proved.flat())].toSorted());
  return [
    ...(proved.length === 0
      ? []
      : [
          `After their faults, the cluster took writes that depended on ${nodes}, in ${counted(proved.length, 'smallest quorum')}.`,
        ]),
    ...events.flatMap((event) =>
      event.phase === 'unrelied'
        ? `Not tested whether the cluster can rely on ${joined(event.nodes)} again: ${event.reason.replace(/\.$/, '')}.`
        : [],
    ),
  ];
}

/** The absences that have led to each outcome, without the controls. A fault ends those that have none. */
function roundsIn(ops: readonly Op[]): readonly Readonly<{ absences: readonly Absence[]; outcome: string }>[] {
  const rounds = [];
  let absences: Absence[] = [];
  let begun: Omit<Absence, 'to'> | null = null;
  for (const op of ops) {
    const event = nemesisEvent(op);
    if (event === null) continue;
    if (event.phase === 'away') begun = event.purpose === 'control' ? null : { ...event, from: op };
    else if (event.phase === 'back') absences = begun === null ? absences : [...absences, { ...begun, to: op }];
    else {
      if (event.phase === 'relied') rounds.push({ absences, outcome: event.outcome });
      absences = [];
    }
  }
  return rounds;
}

function joined(nodes: readonly string[]): string {
  return nodes.length < 2 ? nodes.join() : `${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)}`;
}
