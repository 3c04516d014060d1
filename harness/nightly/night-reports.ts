import {
  htmlList,
  htmlPage,
  htmlRow,
  htmlTable,
  type Markup,
  markup,
  spanText,
  styleOf,
  visibleText,
} from '#foundation';
import { knownEntryLine } from '#harness/judge';
import { type IndexedJob, pageLink } from '#harness/report';
import { reproduceCommand, retestCommand, runsOfFinding } from './finding-commands.ts';
import {
  findingRecords,
  isDetected,
  type NightlyFailure,
  type NightRecord,
  type NightSummary,
  nightVerdicts,
} from './night.ts';
import { countsText, nightSentence, pageOf } from './night-words.ts';
import { testedSystems } from './tested-systems.ts';

/**
 * A JUnit report for CI servers. It matches the schemas of Ant (JUnit.xsd) and Jenkins (junit-10.xsd); Ant's requires the
 * empty elements.
 */
export function junitXml({ records, startedAt, tookMs, findings, doubts = [] }: NightSummary, store = 'store'): string {
  const commands = records
    .flatMap((record) => (record.kind === 'control' ? [record] : findingRecords(record)))
    .map((record) =>
      testCase(
        record.verdict === 'invalid' ? { ...record, reproduce: reproduceCommand(record, store) } : record,
        findings.find(({ fingerprint }) => fingerprint === record.fingerprint),
      ),
    );
  const ofNight = doubts.map(
    (doubt) =>
      markup`<testcase classname="night" name="${doubt}" time="0"><skipped message="UNKNOWN: ${doubt}"/></testcase>`,
  );
  const cases = [...commands, ...ofNight];
  const count = (element: string): number => cases.filter(({ text }) => text.includes(`<${element}`)).length;
  const counts = markup`tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="${seconds(tookMs)}"`;
  const properties = Array.from(
    testedSystems(records),
    ([name, versions]) => markup`<property name="system ${name}" value="${versions}"/>`,
  );
  return markup`<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
<testsuite id="0" package="ballotproof" name="Ballotproof" ${counts} timestamp="${startedAt.slice(0, 19)}" hostname="localhost">
${properties.length === 0 ? markup`<properties/>` : markup`<properties>${properties}</properties>`}
${cases}
<system-out/>
<system-err/>
</testsuite>
</testsuites>
`.text;
}

function testCase(record: NightRecord, finding: NightlyFailure | undefined): Markup {
  const { kind, command, seed, verdict, sentence, fingerprint, reproduce, tookMs } = record;
  const open = markup`<testcase classname="${kind}" name="${command} --seed ${seed}" time="${seconds(tookMs)}"`;
  if (kind === 'control' ? isDetected(record) : verdict === 'valid' && finding === undefined) return markup`${open}/>`;
  if (verdict === 'failed')
    return markup`${open}><error message="${sentence}" type="failed">${reproduce}</error></testcase>`;
  const isExcused = kind !== 'control' && (finding?.state === 'known' || finding?.state === 'undecided');
  if (verdict === 'unknown' || isExcused) return markup`${open}><skipped message="${sentence}"/></testcase>`;
  const why = kind === 'control' ? 'the canary was not detected' : sentence;
  return markup`${open}><failure message="${why}" type="${fingerprint ?? verdict}">${[...(finding?.explanation ?? []), reproduce].join('\n')}</failure></testcase>`;
}

/** The entries can be pasted into a suite. */
function warningLines(warnings: NightSummary['warnings'] = []): readonly string[] {
  return warnings.flatMap(({ fingerprint, covered }) => [
    `Warning: the known entry ${fingerprint} is too wide, and can hide a new bug. It has covered these findings. Replace it by those that you know:`,
    ...covered.map((one) => `  ${knownEntryLine(one.fingerprint, one.sentence)}`),
  ]);
}

/** The Markdown summary for a CI job's page. */
export function summaryMarkdown(summary: NightSummary, store = 'store'): string {
  const { verdict, findings, gone, records, startedAt, tookMs, notes = [] } = summary;
  const reasons = [...summary.reasons, ...notes];
  const lines = [
    `# ${plain(`${verdict.toUpperCase()}: ${nightSentence(summary)}.`)}`,
    '',
    `Nightly run of ${minuteOf(startedAt)} UTC. ${records.length} commands in ${Math.round(tookMs / 60_000)} minutes: ${countsText(records, findings)}.`,
    ...testedLines(records).flatMap((line) => ['', plain(line)]),
    ...(reasons.length === 0 ? [] : ['', ...reasons.map((reason) => `- ${plain(reason)}`)]),
    ...(summary.warnings === undefined
      ? []
      : ['', '## Warnings', '', ...warningLines(summary.warnings).map((line) => `    ${inOneLine(line)}`)]),
    ...(findings.length === 0 ? [] : ['', '| state | finding | times |', '| --- | --- | --- |']),
    ...findings.map(
      ({ state, sentence, times, ticket, fingerprint }) =>
        `| ${state}${ticket === null ? '' : ` (${plain(ticket)})`} | ${plain(`${sentence} (${fingerprint})`)} | ${times} |`,
    ),
    // A code block needs no escapes, so its commands can be pasted from the raw file too.
    ...findings.flatMap((finding) => {
      const commands = commandsOf(finding, records, store).map((one) => one.join(': '));
      const block = [...(finding.explanation ?? []), ...commands].map((line) => `    ${inOneLine(line)}`);
      return ['', `**${plain(finding.sentence)}**`, '', ...block];
    }),
    ...(records.length === 0 ? [] : ['', '| command | verdicts |', '| --- | --- |']),
    ...testRows(records).map(({ command, verdicts }) => `| ${code(command)} | ${verdicts} |`),
    ...(gone.length === 0 ? [] : ['', `Gone since the previous nightly run: ${plain(gone.join(', '))}.`]),
  ];
  return `${lines.join('\n')}\n`;
}

type LabelledCommand = readonly [label: string, command: string];

function commandsOf(
  finding: NightlyFailure,
  records: readonly NightRecord[],
  store: string,
): readonly LabelledCommand[] {
  return Object.entries({
    Reproduce: reproduceCommand(finding.first, store),
    Shrunk: finding.shrunk,
    'After a fix': retestCommand(finding.first, runsOfFinding(finding, records, store)),
  }).flatMap(([label, command]) => (command === null ? [] : [[label, command] as const]));
}

/** All nights of a store as one page, newest first. */
export function indexOfNights(nights: readonly NightSummary[], store = 'store'): string {
  const sections = nights.map((night, place) => nightSection(night, place === 0, store));
  return htmlPage({ title: 'Nightly runs', style: styleOf('hunt') }, [markup`<h1>Nightly runs</h1>`, sections]);
}

/** A night in the index of its store. */
export function indexedNight({
  startedAt,
  verdict,
  reasons,
  doubts = [],
  findings,
  records,
}: NightSummary): IndexedJob {
  return {
    kind: 'night',
    startedAt,
    page: `nights/index.html#${anchorOf(startedAt)}`,
    what: [...testedSystems(records).keys()].join(', '),
    verdict: nightVerdicts[verdict].kind,
    word: verdict,
    sentence: records.length === 0 ? [...reasons, ...doubts].join('; ') : countsText(records, findings),
    findings: findings.map(({ state, sentence, first }) => ({
      sentence: `${state}: ${sentence}`,
      page: pageOf(first),
    })),
  };
}

function anchorOf(startedAt: string): string {
  return `night-${startedAt.replaceAll(/\D/g, '')}`;
}

type TestRow = Readonly<{ kind: string; command: string; verdicts: string; tookMs: number; page: string | null }>;

/** A row for each command, with the verdicts of its runs, and the page of the latest. */
function testRows(records: readonly NightRecord[]): readonly TestRow[] {
  return [...Map.groupBy(records, ({ kind, command }) => `${kind} ${command}`).values()].map((all) => ({
    kind: all[0]?.kind ?? '',
    command: all[0]?.command ?? '',
    verdicts: [...Map.groupBy(all, ({ verdict }) => verdict)]
      .map(([verdict, some]) => `${some.length} ${verdict}`)
      .join(', '),
    tookMs: all.reduce((sum, { tookMs }) => sum + tookMs, 0),
    page: all.map((record) => record.page ?? pageOf(record)).findLast((page) => page !== null) ?? null,
  }));
}

function testsTable(records: readonly NightRecord[]): Markup {
  const rows = testRows(records).map(({ kind, command, verdicts, tookMs, page }) =>
    htmlRow([
      kind === 'control' ? 'canary' : kind,
      markup`<code>${command}</code>`,
      verdicts,
      spanText(tookMs),
      page !== null && pageLink(`../${page}`, 'open'),
    ]),
  );
  return htmlTable(['Kind', 'Command', 'Verdicts', 'Time', 'Latest page'], rows);
}

function nightSection(night: NightSummary, isLatest: boolean, store: string): Markup {
  const { startedAt, verdict, reasons, notes = [], findings, gone, records, tookMs } = night;
  const rows = findings.map((finding) => findingRow(finding, commandsOf(finding, records, store)));
  const table = htmlTable(['State', 'Finding', 'Times', 'Page', 'Reproduce'], rows);
  return markup`<section id="${anchorOf(startedAt)}"><h2>${minuteOf(startedAt)}</h2>
<p class="verdict ${nightVerdicts[verdict].kind}"><strong>${verdict.toUpperCase()}</strong> ${nightSentence(night)}. ${records.length} commands in ${Math.round(tookMs / 60_000)} minutes: ${countsText(records, findings)}.</p>
${htmlList([...testedLines(records), ...reasons])}
${findings.length > 0 && markup`<div class="scroll">${table}</div>`}
${gone.length > 0 && markup`<p>Gone since the previous nightly run: ${gone.join(', ')}.</p>`}
${htmlList(notes)}
${night.warnings !== undefined && markup`<pre>${warningLines(night.warnings).join('\n')}</pre>`}
${records.length > 0 && markup`<details class="wide"${isLatest && ' open'}><summary>Tests</summary>${testsTable(records)}</details>`}
</section>`;
}

function findingRow(
  { state, ticket, sentence, fingerprint, times, first, explanation = [] }: NightlyFailure,
  commands: readonly LabelledCommand[],
): Markup {
  const path = pageOf(first);
  const page = path !== null && pageLink(`../${path}`, 'open');
  const repeat = markup`${commands.map(([label, command], at) => markup`${at > 0 && markup`<br>${label}: `}<code>${command}</code>`)}`;
  return htmlRow([
    ticket === null ? state : `${state} (${ticket})`,
    markup`${sentence} (${fingerprint})${explanation.length > 0 && markup`<pre>${explanation.join('\n')}</pre>`}`,
    times,
    page,
    repeat,
  ]);
}

function testedLines(records: readonly NightRecord[]): readonly string[] {
  return Array.from(testedSystems(records), ([name, versions]) => `Tested: ${name}: ${versions}`);
}

function minuteOf(isoTime: string): string {
  return isoTime.replace('T', ' ').slice(0, 16);
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(3);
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
