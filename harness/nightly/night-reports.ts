import { join } from 'node:path';
import { escapedXml, visibleText } from '#foundation';
import { triesFolder } from '../environments/left-overs/index.ts';
import { htmlPage } from '../report/page/html-page.ts';
import { type NightlyFailure, type NightRecord, type NightSummary, nightVerdicts } from './night.ts';
import { testedSystems } from './tested-systems.ts';

/**
 * A JUnit report for CI servers. It matches the schemas of Ant (JUnit.xsd) and Jenkins (junit-10.xsd); Ant's requires the
 * empty elements.
 */
export function junitXml({ records, startedAt, tookMs, findings }: NightSummary): string {
  const known = new Set(findings.filter(({ state }) => state === 'known').map(({ fingerprint }) => fingerprint));
  const cases = records.map((record) => testCase(record, known));
  const count = (element: string): number => cases.filter((text) => text.includes(`<${element}`)).length;
  const counts = `tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="${seconds(tookMs)}"`;
  const properties = Array.from(
    testedSystems(records),
    ([name, versions]) => `<property name="system ${escapedXml(name)}" value="${escapedXml(versions)}"/>`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
<testsuite id="0" package="ballotproof" name="Ballotproof" ${counts} timestamp="${startedAt.slice(0, 19)}" hostname="localhost">
${properties.length === 0 ? '<properties/>' : `<properties>${properties.join('')}</properties>`}
${cases.join('\n')}
<system-out/>
<system-err/>
</testsuite>
</testsuites>
`;
}

function testCase(record: NightRecord, known: ReadonlySet<string>): string {
  const { kind, command, seed, verdict, sentence, fingerprint, reproduce, tookMs } = record;
  const open = `<testcase classname="${kind}" name="${escapedXml(`${command} --seed ${seed}`)}" time="${seconds(tookMs)}"`;
  const message = escapedXml(sentence);
  const isExpected = verdict === 'valid' || (kind === 'control' && verdict === 'invalid');
  if (isExpected && !(kind === 'control' && verdict === 'valid')) return `${open}/>`;
  if (verdict === 'failed')
    return `${open}><error message="${message}" type="failed">${escapedXml(reproduce)}</error></testcase>`;
  if (verdict === 'unknown' || known.has(fingerprint ?? ''))
    return `${open}><skipped message="${message}"/></testcase>`;
  const why = kind === 'control' ? 'the control was not detected' : message;
  return `${open}><failure message="${why}" type="${fingerprint ?? verdict}">${escapedXml(reproduce)}</failure></testcase>`;
}

/** The summary for a CI job's log, which may be the only output that is kept. */
export function summaryForLog(
  { verdict, reasons, notes = [], findings, gone, records }: NightSummary,
  store: string,
): string {
  const lines = [
    headline(verdict),
    ...[countsText(records), ...testedLines(records)].map((line) => `  ${line}`),
    ...[...reasons, ...notes, ...gone.map((fingerprint) => `gone (${fingerprint})`)].map((line) => `  - ${line}`),
    ...findings.flatMap(({ fingerprint, shrunk, first }) => {
      const page = pageOf(first);
      return [
        `Repeat ${fingerprint}: ${first.reproduce}`,
        ...(shrunk === null ? [] : [`  shrunk: ${shrunk}`]),
        ...(page === null ? [] : [`  page: ${join(store, page)}`]),
      ];
    }),
  ];
  return visibleText(`${lines.join('\n')}\n`);
}

function headline(verdict: NightSummary['verdict']): string {
  return `${verdict.toUpperCase()}: ${nightVerdicts[verdict].sentence}.`;
}

/** Relative to the store. A failure of a hunt on the built-in node has no page. */
function pageOf({ command, directory }: NightRecord): string | null {
  const isSimulatedHunt = command.startsWith('hunt') && directory?.startsWith(`${triesFolder}/`) !== true;
  return directory === null || isSimulatedHunt ? null : `${directory}/report.html`;
}

/** The Markdown summary for a CI job's page. */
export function summaryMarkdown(summary: NightSummary): string {
  const { verdict, findings, gone, records, startedAt, tookMs, notes = [] } = summary;
  const reasons = [...summary.reasons, ...notes];
  const lines = [
    `# ${headline(verdict)}`,
    '',
    `Night of ${minuteOf(startedAt)} UTC. ${records.length} commands in ${Math.round(tookMs / 60_000)} minutes: ${countsText(records)}.`,
    ...testedLines(records).flatMap((line) => ['', plain(line)]),
    ...(reasons.length === 0 ? [] : ['', ...reasons.map((reason) => `- ${plain(reason)}`)]),
    ...(findings.length === 0 ? [] : ['', '| state | finding | times | repeat |', '| --- | --- | --- | --- |']),
    ...findings.map(
      ({ state, sentence, times, shrunk, first, ticket, fingerprint }) =>
        `| ${state}${ticket === null ? '' : ` (${plain(ticket)})`} | ${plain(sentence)} (${fingerprint}) | ${times} | ${code(shrunk ?? first.reproduce)} |`,
    ),
    ...(gone.length === 0 ? [] : ['', `Gone since the previous night: ${gone.join(', ')}.`]),
  ];
  return `${lines.join('\n')}\n`;
}

/** All nights of a store as one page, newest first. */
export function indexOfNights(nights: readonly NightSummary[]): string {
  return htmlPage('Nights', ['<h1>Nights</h1>', ...nights.map(nightSection)]);
}

function nightSection({
  startedAt,
  verdict,
  reasons,
  notes = [],
  findings,
  gone,
  records,
  tookMs,
}: NightSummary): string {
  return `<section><h2>${escapedXml(minuteOf(startedAt))}</h2>
<p class="verdict ${nightVerdicts[verdict].kind}"><strong>${verdict.toUpperCase()}</strong> ${records.length} commands in ${Math.round(tookMs / 60_000)} minutes: ${countsText(records)}.</p>
${list([...testedLines(records), ...reasons].map(escapedXml))}
${findings.length === 0 ? '' : `<div class="scroll"><table><thead><tr><th>State</th><th>Finding</th><th>Times</th><th>Page</th><th>Repeat</th></tr></thead><tbody>${findings.map(findingRow).join('\n')}</tbody></table></div>`}
${gone.length === 0 ? '' : `<p>Gone since the previous night: ${escapedXml(gone.join(', '))}.</p>`}
${list(notes.map(escapedXml))}
</section>`;
}

function findingRow({ state, ticket, sentence, fingerprint, times, first, shrunk }: NightlyFailure): string {
  const path = pageOf(first);
  const page = path === null ? '' : `<a href="../${escapedXml(encodeURI(path))}">open</a>`;
  const texts = [`${state}${ticket === null ? '' : ` (${ticket})`}`, `${sentence} (${fingerprint})`, String(times)];
  return `<tr>${texts.map((text) => `<td>${escapedXml(text)}</td>`).join('')}<td>${page}</td><td><code>${escapedXml(shrunk ?? first.reproduce)}</code></td></tr>`;
}

function list(items: readonly string[]): string {
  return items.length === 0 ? '' : `<ul>${items.map((item) => `<li>${item}</li>`).join('\n')}</ul>`;
}

function testedLines(records: readonly NightRecord[]): readonly string[] {
  return Array.from(testedSystems(records), ([name, versions]) => `Tested: ${name}: ${versions}`);
}

function countsText(records: readonly NightRecord[]): string {
  const count = (verdict: string): number =>
    records.filter((record) => record.verdict === verdict && record.kind !== 'control').length;
  const controls = records.filter(({ kind }) => kind === 'control');
  return `${count('valid')} valid, ${count('invalid')} invalid, ${count('unknown')} unknown, ${count('failed')} failed; ${controls.filter(({ verdict }) => verdict === 'invalid').length} of ${controls.length} controls detected`;
}

function minuteOf(isoTime: string): string {
  return isoTime.replace('T', ' ').slice(0, 16);
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(3);
}

/** Formats a command for a table cell. */
function code(text: string): string {
  return `\`\` ${text.replaceAll('`', "'").replaceAll('|', String.raw`\|`)} \`\``;
}

/** Escapes user input, so that it does not become markup. */
function plain(text: string): string {
  return text.replaceAll(/[\\`*_{}[\]<>|#]/g, String.raw`\$&`).replaceAll('\n', ' ');
}
