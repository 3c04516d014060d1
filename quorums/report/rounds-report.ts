import { type Answer, textTable } from '#foundation';
import {
  type ExaminationLimits,
  examineRounds,
  nodeNames,
  type QuorumModel,
  type QuorumSystem,
  type RoundPair,
  type RoundsExamination,
  systemJson,
  systemText,
} from '#quorums';
import { type WitnessByName, witnessByName } from './check-report.ts';
import { isNotForRaft, raftNote } from './for-raft.ts';
import { countOf } from './numbers-in-words.ts';
import { answer, inCommon } from './requirement-words.ts';
import { witnessText } from './witness-text.ts';

/** The result of `quorum check` for a file with quorums for each round. `--json` prints it. */
export type RoundsReport = Readonly<{
  version: 1;
  /** In the format of quorum files, in the order of the rounds. */
  rounds: readonly Readonly<{ system: object; text: string }>[];
  nodes: readonly string[];
  safety: RoundsExamination['safety'];
  isNotForRaft: boolean;
  reason: string | null;
  requirements: RoundsExamination['requirements'];
  witness: (WitnessByName & Readonly<{ rounds: RoundPair }>) | null;
}>;

/** Examines rounds. @throws QuorumSettingError for an invalid system, or if their nodes differ */
export function roundsReport(
  rounds: readonly QuorumSystem[],
  options: ExaminationLimits & QuorumModel = {},
): RoundsReport {
  const { safety, reason, requirements, witness } = examineRounds(rounds, options);
  const [first] = rounds;
  const nodes = first === undefined ? [] : nodeNames(first);
  return {
    version: 1,
    rounds: rounds.map((system) => ({ system: systemJson(system), text: systemText(system) })),
    nodes,
    safety,
    isNotForRaft: safety === 'safe' && rounds.some((system) => isNotForRaft(system, options)),
    reason,
    requirements,
    witness: witness === null ? null : { ...witnessByName(witness, nodes), rounds: witness.rounds },
  };
}

/** The report as an answer, with the pairs that fail first. It has no costs; to see them, check the system of each round separately. */
export function roundsAnswer(report: RoundsReport): Answer {
  const { rounds, safety, requirements, witness, reason } = report;
  const head = `${safety.toUpperCase()}: ${countOf(rounds.length, 'round')} of ${countOf(report.nodes.length, 'node')}, each with its own quorums${raftNote(report)}`;
  const pairs = requirements
    .map((one) => [answer(one), pairName(one.name, one.rounds), inCommon(one)])
    .toSorted(([one], [other]) => Number(one === 'yes') - Number(other === 'yes'));
  const why =
    witness === null
      ? []
      : [`Violated: ${pairName(requirementOf(witness.kind), witness.rounds)}.`, ...witnessText(witness)];
  const note =
    'Phase 1 reads the votes of lower rounds, so it need not share nodes with phase 2 of its own or a later round.';
  return [
    [{ items: [head] }],
    [
      { label: 'Quorums', items: textTable(rounds.map(({ text }, at) => [`round ${at + 1}`, text])), itemsMin: 1 },
      { label: 'Must meet', items: textTable(pairs), itemsMin: 1 },
      { label: 'Why', items: why },
      { label: 'Undecided', items: reason === null ? [] : [`${reason}. Raise --steps.`] },
    ],
    [{ items: [note] }],
  ];
}

type Requirement = RoundsExamination['requirements'][number]['name'];

function requirementOf(kind: WitnessByName['kind']): Requirement {
  switch (kind) {
    case 'phase-1 misses classic':
      return 'phase-1 meets classic';
    case 'phase-1 misses two fast':
      return 'phase-1 meets two fast';
    case 'two phase-1 do not meet':
      return 'two phase-1 meet';
    case 'two fast do not meet':
      return 'two fast meet';
  }
}

function pairName(name: Requirement, { phase1, phase2 }: RoundPair): string {
  switch (name) {
    case 'phase-1 meets classic':
      return `phase-1 quorums of round ${phase1 ?? ''} and classic quorums of round ${phase2}`;
    case 'phase-1 meets two fast':
      return `phase-1 quorums of round ${phase1 ?? ''} and any two fast quorums of round ${phase2}`;
    case 'two phase-1 meet':
      return `any two phase-1 quorums of round ${phase2}`;
    case 'two fast meet':
      return `any two fast quorums of round ${phase2}`;
  }
}
