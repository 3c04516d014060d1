import { type AnswerPart, oneScreen, screenSize, textTable, wholeAnswer } from '#foundation';
import type { QuorumSystem } from '#quorums';
import { type ChangeAnswer, changeParts } from './change-answer.ts';
import type { CheckReport, DominatingSetting } from './check-report.ts';
import { hasLikeNodes } from './circumstances.ts';
import { raftNote } from './for-raft.ts';
import { priceParts, priceText } from './price-text.ts';
import { nodesInWords, quorumsInWords } from './quorums-in-words.ts';
import { answer, inCommon, requirementName, sumsText } from './requirement-words.ts';
import { rollingWarning } from './rolling-change.ts';
import { section } from './section.ts';
import { consequenceText, witnessText } from './witness-text.ts';
import { crashesText, writesSentence } from './writes-in-words.ts';
import { lostHeadline, zonesPart, zonesText } from './zones-text.ts';

/** The arguments that select the same system for `quorum break` and for `run`. */
export type NextCommands = Readonly<{ toBreak: string; toRun: string; toCertify?: string | undefined }>;

/** The answer of `quorum check`, on one screen. With `change`, it begins with the verdict on that. */
export function checkText(
  system: QuorumSystem,
  report: CheckReport,
  next: NextCommands,
  change: ChangeAnswer | null = null,
): string {
  const requirements = report.requirements.map((one) => [
    answer(one),
    requirementName[one.name],
    sumsText(system, one) ?? '',
  ]);
  const text = oneScreen([
    change === null ? [] : changeParts(change, report),
    [{ items: headLines(report, change), isNeverCut: change !== null }],
    [
      { label: 'Nodes', items: system.kind === 'cardinality' ? [] : [nodesInWords(system)] },
      { label: 'Quorums', items: quorumLines(system), itemsMin: 0 },
      { label: 'Needed', items: textTable(requirements), ...(change !== null && { itemsMin: 0 }) },
      ...partsOfAnswer(system, report),
    ],
    [
      {
        label: 'More',
        items: report.safety === 'safe' ? ['--details adds the other paths, and what a decision costs.'] : [],
      },
      commandPart(report, next),
    ],
  ]);
  if (change?.shortSteps === undefined || text.trimEnd().split('\n').length <= screenSize.lines) return text;
  const { shortSteps, ...rest } = change;
  return checkText(system, report, next, { ...rest, steps: shortSteps });
}

/** The text of `quorum check --details`, with all tables. */
export function checkDetailsText(
  system: QuorumSystem,
  report: CheckReport,
  next: NextCommands,
  change: ChangeAnswer | null = null,
): string {
  const lines = [
    ...headLines(report, change),
    ...section('Nodes', [nodesInWords(system)]),
    ...section('Quorums', quorumLines(system)),
    ...section('Requirements', requirementLines(system, report)),
    ...sectionsOfAnswer(system, report),
  ];
  return wholeAnswer([
    change === null ? [] : changeParts(change, report),
    [{ items: lines }],
    [commandPart(report, next)],
  ]);
}

function headLines(report: CheckReport, change: ChangeAnswer | null): readonly string[] {
  const { price, writesChange, zones, rollingChange } = report;
  return [
    change === null
      ? firstLine(report)
      : `By themselves, the new quorums are safe: ${namedText(report)}${raftNote(report)}`,
    ...(price === null ? [] : [writesChange?.sentence ?? writesSentence(price)]),
    ...(change?.objection?.isOfZones === true ? [] : [lostHeadline(zones) ?? []].flat()),
    ...(change === null ? rollingWarning(rollingChange) : []),
  ];
}

function namedText({ text, knownAs }: CheckReport): string {
  return `${text}${knownAs.length === 0 ? '' : ` (${knownAs.join('; ')})`}`;
}

function firstLine(report: CheckReport): string {
  const { safety, isNotForRaft, rollingChange } = report;
  const named = namedText(report);
  if (!isNotForRaft && rollingChange?.isNotForRaft !== true) return `${safety.toUpperCase()}: ${named}`;
  const warning = isNotForRaft ? 'not for Raft' : 'the change is not for Raft';
  const short = `SAFE: ${named}, but ${warning}`;
  const forms = [`${short}: it is safe only if each round has one owner`, short];
  return forms.find((line) => line.length <= screenSize.columns) ?? `SAFE: (${warning}) ${named}`;
}

/** The nearest safe quorums are there to be copied, so their warning has its own line. */
function nearestWarning({ nearestSafe }: CheckReport): readonly string[] {
  const warned = nearestSafe.filter(({ isNotForRaft }) => isNotForRaft).map(({ text }) => text);
  const which = warned.length === nearestSafe.length ? 'These quorums' : `The quorums ${warned.join(' and ')}`;
  return warned.length === 0 ? [] : [`${which} are not for Raft; --rounds elected finds some that are.`];
}

function partsOfAnswer(system: QuorumSystem, report: CheckReport): readonly AnswerPart[] {
  const { safety, price, reason, witness, nearestSafe } = report;
  switch (safety) {
    case 'undecided':
      return [{ label: 'Undecided', items: [`${reason ?? ''}. Raise --steps.`] }];
    case 'unsafe':
      return [
        { label: 'Why', items: witness === null ? [] : witnessText(witness) },
        { label: 'Harm', items: consequenceText(report.consequence) },
        { label: 'Safe ones', items: nearestSafe.map(({ text }) => text), isToCopy: system.kind !== 'cardinality' },
        { label: 'Warning', items: nearestWarning(report) },
      ];
    case 'safe':
      return [
        ...(price === null ? [] : priceParts(price, hasLikeNodes(system))),
        zonesPart(report.zones),
        { label: 'Any better', items: paretoLines(report), itemsMin: 0 },
      ];
  }
}

function sectionsOfAnswer(system: QuorumSystem, report: CheckReport): readonly string[] {
  const { safety, price, reason } = report;
  switch (safety) {
    case 'undecided':
      return section('Undecided', [`${reason ?? ''}. Raise --steps.`]);
    case 'unsafe':
      return [
        ...section('Why it is unsafe', report.witness === null ? [] : witnessText(report.witness)),
        ...section('Consequence', consequenceText(report.consequence)),
        ...section('Nearest safe quorums', [...report.nearestSafe.map(({ text }) => text), ...nearestWarning(report)]),
      ];
    case 'safe':
      return [
        ...(price === null ? [] : priceText(price, hasLikeNodes(system))),
        ...zonesText(report.zones),
        ...section('Are there better quorum sizes?', paretoLines(report)),
      ];
  }
}

function commandPart({ safety, consequence }: CheckReport, { toBreak, toRun, toCertify }: NextCommands): AnswerPart {
  const test = toCertify === undefined ? `run register ${toRun}` : `quorum certify ${toCertify}`;
  if (safety === 'safe') return { label: 'Test it', items: [`npx ballotproof ${test}`], isToCopy: true };
  // The rounds of the built-in node have owners, so it cannot show two leaders of one round.
  const items =
    safety === 'unsafe' && consequence !== 'two leaders' ? [`npx ballotproof quorum break ${toBreak} --run`] : [];
  return { label: 'Reproduce', items, isToCopy: true };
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
  return ['No. All other safe sizes have at least one larger quorum (these are on the Pareto front).'];
}

function dominatingText(better: DominatingSetting): string {
  const { text, smaller, recovery } = better;
  const gains = smaller.map(({ quorum, size, insteadOf }) => `${quorum} quorums of ${size} instead of ${insteadOf}`);
  if (recovery === null) return `Yes: ${text} is also safe, with ${gains.join(' and ')}${raftNote(better)}.`;
  const loss = `with revised recovery, its writes survive ${crashesText(recovery.crashes)} instead of ${recovery.insteadOf}`;
  return `A trade-off: ${text} is also safe, with ${gains.join(' and ')}, but ${loss}.${better.isNotForRaft ? ' It is not for Raft.' : ''}`;
}
