import type { AuditFinding } from '#interfaces';
import { systemText, usesFastRounds } from '#quorums';
import type { PaxosFacts } from './paxos-facts.ts';

type Row = Readonly<{ name: string; find: (facts: PaxosFacts) => readonly string[] }>;

/** The rules that keep a run of the built-in node from being `valid`, in addition to the rules for all systems. */
const rows: readonly Row[] = [
  {
    name: 'missing or damaged journal',
    find: ({ journalProblems }) =>
      journalProblems.map(
        ({ node, problem }) => `agreement cannot be checked without the journal of ${node}: ${problem}`,
      ),
  },
  {
    name: 'no fast decision although fast rounds are on',
    find: ({ setting, protocol }) =>
      usesFastRounds(setting) && protocol.fast === 0
        ? [`fast rounds are on (${systemText(setting)}), but nothing was decided in a fast round`]
        : [],
  },
  {
    name: 'no tight event although quorum faults were asked for',
    find: ({ tight, setting }) =>
      tight.wanted
        .filter((kind) => tight[kind] === 0)
        .map(
          (kind) =>
            `no decision of a ${kind} round came as close to being lost as ${systemText(setting)} permits, so the setting was not tested at its bound`,
        ),
  },
];

/** The rules for the built-in node that apply. All of them say that the run proves too little. */
export function paxosFindings(facts: PaxosFacts): readonly AuditFinding[] {
  return rows.flatMap(({ name, find }) =>
    find(facts).map((sentence) => ({ row: name, verdict: 'unknown' as const, sentence })),
  );
}
