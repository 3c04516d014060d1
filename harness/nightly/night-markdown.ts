import { unwrapped, visibleText, wholeAnswer } from '#foundation';
import { knownEntryLine } from '#harness/judge';
import { bugFacts, bugsToReport, stateWord } from './bug-words.ts';
import { bugCommand } from './finding-commands.ts';
import { type Bug, isOpen, isSeen } from './ledger/bug.ts';
import type { NightlyFailure, NightSummary } from './night.ts';
import { findingAnswer, nightParts } from './night-screen.ts';
import { minuteOf, testRows, warningLines } from './night-tables.ts';
import { nightSentence } from './night-words.ts';

/** The summary for a CI job's page. It has all parts of the screen, for each finding. `testPath`: where the test file of a bug is kept. */
export function summaryMarkdown(summary: NightSummary, store = 'store', testPath?: (bug: Bug) => string): string {
  const { verdict, records, startedAt, notes = [], warnings } = summary;
  const bugs = bugsToReport(summary);
  const parts = nightParts(summary, 'whole').filter(({ items }) => items.length > 0);
  const sections = [
    [`# ${plain(`${verdict.toUpperCase()}: ${nightSentence(summary)}.`)}`],
    [`Nightly run of ${minuteOf(startedAt)} UTC.`],
    table(
      ['bug', 'state', 'what', 'history'],
      bugs.map((bug) => [bug.id, stateWord(bug), plain(bug.sighting.sentence), plain(bugFacts(bug))]),
    ),
    parts.flatMap(({ label, items }) => items.map((item) => `- ${label}: ${plain(item)}`)),
    ...summary.findings.flatMap((finding) => findingSections(finding, summary, store)),
    ...bugs.filter((bug) => isOpen(bug) && !isSeen(bug)).flatMap((bug) => unseenSections(bug, testPath)),
    ...(warnings === undefined ? [] : [['## Warnings'], block(warningLines(warnings))]),
    ...(records.length === 0 ? [] : [['## Tests']]),
    table(
      ['command', 'verdicts', 'kind'],
      testRows(records).map(({ command, verdicts, kind }) => [code(command), verdicts, kind]),
    ),
    notes.map((note) => `- ${plain(note)}`),
  ];
  return `${sections.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n')}\n`;
}

function findingSections(
  finding: NightlyFailure,
  summary: NightSummary,
  store: string,
): readonly (readonly string[])[] {
  const { state, ticket, fingerprint, sentence, explanation = [], shrunk } = finding;
  const [told = [], commands = []] = findingAnswer(finding, summary, store);
  // The stored explanation has more than that of the screen.
  const own = told.filter(({ label }, at) => at === 0 || ['Found', 'Bug', 'Code'].includes(label ?? ''));
  const [head = [], end = []] = [own, commands].map((some) =>
    unwrapped(wholeAnswer([some]))
      .trimEnd()
      .split('\n'),
  );
  return [
    [`## ${plain(`${state}${ticket ? ` (${ticket})` : ''}: ${fingerprint}`)}`],
    [`**${plain(sentence)}**`],
    block([...explanation, ...head, ...end, ...(shrunk === null ? [] : [`Shrunk: ${shrunk}`])]),
  ];
}

/** The run of its last sighting is in the archive of an earlier job. */
function unseenSections(bug: Bug, testPath?: (bug: Bug) => string): readonly (readonly string[])[] {
  const { id, fingerprint, isKnown, sighting } = bug;
  const lines = [
    `Reproduce: ${bugCommand(bug, testPath?.(bug))}`,
    ...(isKnown ? [] : [`Entry for "known": ${knownEntryLine({ fingerprint, fails: sighting.fails })}`]),
  ];
  return [[`## ${stateWord(bug)}: ${id}`], block(lines)];
}

/** A code block needs no escapes, so its commands can be pasted from the raw file too. */
function block(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `    ${inOneLine(line)}`);
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  return rows.length === 0 ? [] : [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
}

/** Formats a command for a table cell. */
function code(text: string): string {
  return `\`\` ${inOneLine(text).replaceAll('`', "'").replaceAll('|', String.raw`\|`)} \`\``;
}

/** Escapes user input, so that it does not become markup. */
function plain(text: string): string {
  return inOneLine(text).replaceAll(/[\\`*_{}[\]<>|#~&$]/g, String.raw`\$&`);
}

function inOneLine(text: string): string {
  return visibleText(text).replaceAll('\n', ' ');
}
