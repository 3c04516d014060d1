import { textTable } from '#foundation';
import type { QuorumSystem } from '#quorums';
import type { Comparison } from './comparison.ts';
import { percent } from './numbers-in-words.ts';
import { quorumsInWords } from './quorums-in-words.ts';
import { fastRoundNotes } from './writes-in-words.ts';

/** The text that `quorum compare` prints: the effect on writes, both systems side by side, the better one in each row, and a conclusion. */
export function comparisonText(a: QuorumSystem, b: QuorumSystem, comparison: Comparison): string {
  const quorumsOfA = quorumsInWords(a);
  const quorumsOfB = quorumsInWords(b);
  const { a: one, b: other, writesChange, rows, sentence } = comparison;
  const { failure, zoneFailure } = one.price.circumstances;
  const zones = zoneFailure === null ? '' : `, and each zone ${percent(zoneFailure)}`;
  const hasLatency = one.price.paths.classic?.latency !== null;
  return [
    ...(writesChange === null ? [] : [writesChange.sentence, '']),
    ...textTable([
      ['', 'A', 'B', 'better'],
      ['', one.text, other.text],
      [
        'safe',
        one.safety === 'safe' ? 'yes' : one.safety.toUpperCase(),
        other.safety === 'safe' ? 'yes' : other.safety.toUpperCase(),
      ],
      ['nodes', String(one.nodes), String(other.nodes)],
      ['phase 1', quorumsOfA.phase1, quorumsOfB.phase1],
      ['classic round', quorumsOfA.classic, quorumsOfB.classic],
      ['fast round', quorumsOfA.fast ?? '-', quorumsOfB.fast ?? '-'],
      ...rows
        .filter(({ isShown }) => isShown)
        .map(({ name, texts, better }) => [name, ...texts, better === null || better === 'same' ? '' : better]),
    ]),
    '',
    ...(quorumsOfA.fast === null && quorumsOfB.fast === null ? [] : fastRoundNotes),
    `Enough nodes up: probability, if each node is down ${percent(failure)} of the time${zones}, independently.`,
    hasLatency
      ? "Median ms: until the client's node knows the result, counting only message delays."
      : 'Waiting: average time until the quorum has answered, in mean reply times of a node.',
    'Messages: between different nodes, for one decision, if the node of the client is not the leader.',
    '',
    sentence,
    '',
  ].join('\n');
}
