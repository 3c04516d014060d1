import type { Op, Operation } from '#checker';
import { counted } from '#foundation';
import type { Outage } from '#interfaces';
import type { Core } from '#nemesis';
import { keysWritten } from '#workloads';
import { nemesisEvent } from '../fault-windows.ts';
import type { RunWorkload } from '../workloads.ts';
import { attemptsMin } from './failure-streak.ts';
import { joined } from './outage-words.ts';
import { isJudged } from './outages.ts';

type Sources = Readonly<{
  ops: readonly Op[];
  operations: readonly Operation[];
  workload: Pick<RunWorkload, 'partOf'>;
}>;
type Absence = Core & Readonly<{ by: 'pause' | 'partition'; from: Op; to: Op }>;

/** Each time at which the run made the cluster depend on some nodes, and they had not recovered. Pure. */
export function failedReliances({ ops, operations, workload }: Sources): readonly Outage[] {
  const writesIn = ({ from, to, nodes }: Absence): readonly Operation[] =>
    operations.filter(({ process, f, key, input, node, type, invokeIndex }) => {
      if (invokeIndex < from.index || invokeIndex > to.index || !nodes.includes(node ?? '')) return false;
      const part = workload.partOf(Number(process));
      const canTell = type !== 'fail' || part.operations[f]?.refusedBy !== 'value';
      return canTell && isJudged(part) && keysWritten(part, { f, key, value: input }).length > 0;
    });
  return roundsIn(ops).flatMap(({ absences, outcome }): readonly Outage[] => {
    const [first, last] = [absences[0], absences.at(-1)];
    if (first === undefined || last === undefined || first === last) return [];
    const isTaken = ({ type, completeIndex }: Operation, { to }: Absence): boolean =>
      type === 'ok' && (completeIndex ?? Infinity) < to.index;
    const failed = absences.flatMap((one) => writesIn(one).filter((write) => !isTaken(write, one)));
    const ofLast = writesIn(last);
    const isCured = outcome === 'cured';
    const isStuck = outcome === 'stuck' && !ofLast.some((write) => isTaken(write, last));
    // Otherwise the system may be slow by design, or the clients have tried too little.
    if (!(isCured || isStuck) || (isCured ? failed : ofLast).length < attemptsMin) return [];
    const { nodes, reliedOn, without, by } = last;
    const [sinceMs, toMs] = [first.from.timeNs / 1e6, last.to.timeNs / 1e6];
    return [
      {
        what: 'reliance',
        nodes,
        reliedOn,
        without,
        by,
        sinceMs,
        isCured,
        forMs: toMs - sinceMs,
        lastMs: toMs - last.from.timeNs / 1e6,
        attempts: failed.length,
        lastError: failed.findLast(({ error }) => error !== null)?.error ?? '',
        doubt: null,
      },
    ];
  });
}

/** The evidence of a run: on which nodes the cluster could rely. */
export function relianceNotes(ops: readonly Op[]): readonly string[] {
  const events = ops.flatMap((op) => nemesisEvent(op) ?? []);
  const proved = events.flatMap((event) =>
    event.phase === 'relied' && event.outcome === 'proved' ? [event.reliedOn] : [],
  );
  const nodes = joined([...new Set(proved.flat())].toSorted());
  const quorums = counted(proved.length, 'smallest quorum');
  return proved.length === 0
    ? []
    : [`After their faults, the cluster took writes that depended on ${nodes}, in ${quorums}.`];
}

/** The absences that have led to each outcome, without the controls. A fault ends those that have none. */
function roundsIn(ops: readonly Op[]): readonly Readonly<{ absences: readonly Absence[]; outcome: string }>[] {
  const rounds = [];
  let absences: Absence[] = [];
  let begun: Omit<Absence, 'to'> | null = null;
  for (const op of ops) {
    const event = nemesisEvent(op);
    if (event === null) continue;
    if (event.phase === 'added' && event.purpose === 'recovery') {
      const { stage, absence, fault } = event;
      const by = fault.kind === 'pause' ? 'pause' : 'partition';
      if (absence !== undefined) begun = absence.use === 'control' ? null : { ...absence, by, from: op };
      if (stage === 'healing' && begun !== null) absences = [...absences, { ...begun, to: op }];
    } else {
      if (event.phase === 'relied') rounds.push({ absences, outcome: event.outcome });
      absences = [];
    }
  }
  return rounds;
}
