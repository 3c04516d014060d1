import { oneScreen, textTable, wholeAnswer } from '#foundation';
import { type QuorumSystem, usesFastRounds } from '#quorums';
import type { Comparison } from './comparison.ts';
import { raftNote } from './for-raft.ts';
import { percent } from './numbers-in-words.ts';
import { quorumsInWords } from './quorums-in-words.ts';
import { rollingWarning } from './rolling-change.ts';
import { fastRoundNotes } from './writes-in-words.ts';

/** The answer of `quorum compare`: the effect on writes, the rows in which one system is better, and a conclusion. */
export function comparisonText(a: QuorumSystem, b: QuorumSystem, comparison: Comparison): string {
  const { rows, sentence } = comparison;
  const deciding = rows.filter(({ better }) => better === 'A' || better === 'B');
  return oneScreen([
    [{ items: headLines(comparison) }],
    [{ items: tableLines(a, b, { ...comparison, rows: deciding }), itemsMin: 7 }],
    [{ items: [...sentence.split(/(?<=\)\.) /), '--details shows all rows, and says what they mean.'] }],
  ]);
}

/** The text of `quorum compare --details`, with all rows and their meanings. */
export function comparisonDetailsText(a: QuorumSystem, b: QuorumSystem, comparison: Comparison): string {
  const { a: one, sentence } = comparison;
  const { failure, zoneFailure } = one.price.circumstances;
  const zones = zoneFailure === null ? '' : `, and each zone ${percent(zoneFailure)}`;
  const hasLatency = one.price.paths.classic?.latency !== null;
  const notes = [
    ...([a, b].some(usesFastRounds) ? fastRoundNotes : []),
    `Enough nodes up: probability, if each node is down ${percent(failure)} of the time${zones}, independently.`,
    hasLatency
      ? "Median ms: until the client's node knows the result, counting only message delays."
      : 'Waiting: average time until the quorum has answered, in mean reply times of a node.',
    'Messages: between different nodes, for one decision, if the node of the client is not the leader.',
  ];
  const groups = [headLines(comparison), tableLines(a, b, comparison), notes, [sentence]];
  return wholeAnswer(groups.map((items) => [{ items }]));
}

/** The warning of elections follows the first sentence, so that it stays in the first line. */
function headLines({ a, b, writesChange, rollingChange }: Comparison): readonly string[] {
  const warned = [...(a.isNotForRaft ? ['A'] : []), ...(b.isNotForRaft ? ['B'] : [])];
  if (warned.length === 0 && rollingChange?.isNotForRaft === true) warned.push('The change');
  const warning =
    warned.length === 0 ? [] : [`${warned.join(' and ')} ${warned.length === 1 ? 'is' : 'are'} not for Raft.`];
  const sentences = (writesChange?.sentence.split(/(?<=\.) /) ?? []).toSpliced(1, 0, ...warning);
  return [
    ...(sentences.length === 0 ? [] : [sentences.join(' ')]),
    ...rollingWarning(rollingChange, { today: 'A', candidate: 'B' }),
  ];
}

function tableLines(a: QuorumSystem, b: QuorumSystem, { a: one, b: other, rows }: Comparison): readonly string[] {
  const quorumsOfA = quorumsInWords(a);
  const quorumsOfB = quorumsInWords(b);
  return textTable([
    ['', 'A', 'B', 'better'],
    ['', one.text, other.text],
    [
      'safe',
      ...[one, other].map((side) => (side.safety === 'safe' ? `yes${raftNote(side)}` : side.safety.toUpperCase())),
    ],
    ['nodes', String(one.nodes), String(other.nodes)],
    ['phase 1', quorumsOfA.phase1, quorumsOfB.phase1],
    ['classic round', quorumsOfA.classic, quorumsOfB.classic],
    ['fast round', quorumsOfA.fast ?? '-', quorumsOfB.fast ?? '-'],
    ...rows
      .filter(({ isShown }) => isShown)
      .map(({ name, texts, better }) => [name, ...texts, better === null || better === 'same' ? '' : better]),
  ]);
}
