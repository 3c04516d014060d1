import { type Markup, markup } from '#foundation';
import { reproduceCommand } from './finding-commands.ts';
import {
  findingRecords,
  isDetected,
  isSpoiled,
  type NightlyFailure,
  type NightRecord,
  type NightSummary,
} from './night.ts';
import { isStillThere, mayBeThere } from './night-findings.ts';
import { accountLines } from './night-screen.ts';
import { openDoubt, openReason } from './night-words.ts';
import { testedSystems } from './tested-systems.ts';

/**
 * A JUnit report for CI servers. It matches the schemas of Ant (JUnit.xsd) and Jenkins (junit-10.xsd); Ant's requires the
 * empty elements.
 */
export function junitXml(summary: NightSummary, store = 'store'): string {
  const { records, startedAt, tookMs, findings, reasons, doubts = [], bugs = [] } = summary;
  // A try without a verdict is no error if it does not make the night red.
  const isForgiven = (record: NightRecord): boolean =>
    isSpoiled(record) || (record.verdict === 'failed' && !reasons.some((reason) => reason.includes(record.command)));
  const commands = records
    .flatMap((record) => (record.kind === 'control' ? [record] : findingRecords(record)))
    .map((record): NightRecord => (isForgiven(record) ? { ...record, verdict: 'unknown' } : record))
    .map((record) =>
      testCase(
        record.verdict === 'invalid' ? { ...record, reproduce: reproduceCommand(record, store) } : record,
        findings.find(({ fingerprint }) => fingerprint === record.fingerprint),
      ),
    );
  const ofNight = [...doubts, ...bugs.filter(mayBeThere).map(openDoubt)].map(
    (doubt) =>
      markup`<testcase classname="night" name="${doubt}" time="0"><skipped message="UNKNOWN: ${doubt}"/></testcase>`,
  );
  const ofBugs = bugs
    .filter(isStillThere)
    .map(
      (bug) =>
        markup`<testcase classname="bug" name="${bug.id}" time="0"><failure message="${openReason(bug)}" type="${bug.fingerprint}">${bug.sighting.reproduce}</failure></testcase>`,
    );
  const cases = [...commands, ...ofBugs, ...ofNight];
  const count = (element: string): number => cases.filter(({ text }) => text.includes(`<${element}`)).length;
  const counts = markup`tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="${seconds(tookMs)}"`;
  const properties = Array.from(
    testedSystems(records),
    ([name, versions]) => markup`<property name="system ${name}" value="${versions}"/>`,
  );
  const account = accountLines(summary).join('\n');
  return markup`<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
<testsuite id="0" package="ballotproof" name="Ballotproof" ${counts} timestamp="${startedAt.slice(0, 19)}" hostname="localhost">
${properties.length === 0 ? markup`<properties/>` : markup`<properties>${properties}</properties>`}
${cases}
${account === '' ? markup`<system-out/>` : markup`<system-out>${account}</system-out>`}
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

function seconds(ms: number): string {
  return (ms / 1000).toFixed(3);
}
