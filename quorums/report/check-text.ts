import { textTable } from '#foundation';
import type { QuorumSystem } from '#quorums';
import type { CheckReport, DominatingSetting } from './check-report.ts';
import { hasLikeNodes } from './circumstances.ts';
import { priceText } from './price-text.ts';
import { nodesInWords, quorumsInWords } from './quorums-in-words.ts';
import { answer, inCommon, requirementName, sumsText } from './requirement-words.ts';
import { section } from './section.ts';
import { consequenceText, witnessText } from './witness-text.ts';
import { crashesText, writesSentence } from './writes-in-words.ts';
import { lostHeadline, zonesText } from './zones-text.ts';

/** The arguments that select the same system for `quorum break` and for `run`. */
export type NextCommands = Readonly<{ toBreak: string; toRun: string }>;

/** The text that `quorum check` prints. It starts with the answer and fits on one screen. */
export function checkText(system: QuorumSystem, report: CheckReport, next: NextCommands): string {
  const names = report.knownAs.length === 0 ? '' : ` (${report.knownAs.join('; ')})`;
  const lost = lostHeadline(report.zones);
  return [
    `${report.safety.toUpperCase()}: ${report.text}${names}`,
    ...writesLines(report),
    ...(lost === null ? [] : [lost]),
    ...section('Nodes', [nodesInWords(system)]),
    ...section('Quorums', quorumLines(system)),
    ...section('Requirements', requirementLines(system, report)),
    ...sectionsOfAnswer(system, report, next),
    '',
  ].join('\n');
}

function writesLines({ price, writesChange }: CheckReport): readonly string[] {
  return price === null ? [] : [writesChange?.sentence ?? writesSentence(price)];
}

function sectionsOfAnswer(system: QuorumSystem, report: CheckReport, next: NextCommands): readonly string[] {
  const { safety, price, reason } = report;
  switch (safety) {
    case 'undecided':
      return section('Undecided', [`${reason ?? ''}. Raise --steps.`]);
    case 'unsafe':
      return [
        ...section('Why it is unsafe', report.witness === null ? [] : witnessText(report.witness)),
        ...section('Consequence', consequenceText(report.consequence)),
        ...section(
          'Nearest safe settings',
          report.nearestSafe.map(({ text }) => text),
        ),
        '',
        `Reproduce the violation: ballotproof quorum break ${next.toBreak} --run`,
      ];
    case 'safe':
      return [
        ...(price === null ? [] : priceText(price, hasLikeNodes(system))),
        ...zonesText(report.zones),
        ...section('Is there a better setting?', paretoLines(report)),
        '',
        `Test it: ballotproof run register ${next.toRun}`,
      ];
  }
}

function quorumLines(system: QuorumSystem): readonly string[] {
  const { phase1, classic, fast } = quorumsInWords(system);
  return textTable([
    ['phase 1', phase1, 'a new leader asks them for their earlier votes'],
    ['classic round', classic, "their votes choose the leader's value"],
    ...(fast === null ? [] : [['fast round', fast, 'their votes choose a value without a leader']]),
  ]);
}

/** The conditions for safety as a table: whether each holds, by which margin, and its inequality. */
export function requirementLines(system: QuorumSystem, { requirements }: CheckReport): readonly string[] {
  return textTable(
    requirements.map((requirement) => [
      answer(requirement),
      requirementName[requirement.name],
      inCommon(requirement),
      sumsText(system, requirement) ?? '',
    ]),
  );
}

function paretoLines({ dominatedBy }: CheckReport): readonly string[] {
  if (dominatedBy === null) return [];
  if (dominatedBy.length > 0) return dominatedBy.map(dominatingText);
  return ['No. Every other safe setting has at least one larger quorum (this one is on the Pareto front).'];
}

function dominatingText({ text, smaller, recovery }: DominatingSetting): string {
  const gains = smaller.map(({ quorum, size, insteadOf }) => `${quorum} quorums of ${size} instead of ${insteadOf}`);
  if (recovery === null) return `Yes: ${text} is also safe, with ${gains.join(' and ')}.`;
  const loss = `with revised recovery, its writes survive ${crashesText(recovery.crashes)} instead of ${recovery.insteadOf}`;
  return `A trade-off: ${text} is also safe, with ${gains.join(' and ')}, but ${loss}.`;
}
