/** The page of the latest nights of a store. It links only to files that are there, because a CI job has the runs of its own night alone. */
import {
  type Content,
  commandBox,
  counted,
  htmlList,
  htmlPage,
  htmlRow,
  type Markup,
  markup,
  spanText,
  styleOf,
  wayBack,
  wholeSentence,
  wideTable,
} from '#foundation';
import { failureWords, type IndexedJob, pageLink } from '#harness/report';
import { bugsSection, trendStyle } from './bugs-section.ts';
import { reproduceCommand, retestCommand, runsOfFinding } from './finding-commands.ts';
import { latestPage } from './latest-page.ts';
import { type NightlyFailure, type NightRecord, type NightSummary, nightVerdicts } from './night.ts';
import { accountLines } from './night-screen.ts';
import { minuteOf, testRows, warningLines } from './night-tables.ts';
import { countsText, findingReason, nightSentence, pageOf, spoiledSentence } from './night-words.ts';
import { testedSystems } from './tested-systems.ts';

/** The verdict of the latest night and its findings, the bugs of the newest ledger, and then the earlier nights. It holds only two summaries at a time. */
export function indexOfNights(nights: Iterable<NightSummary>, store = 'store'): string {
  const sections: Markup[] = [];
  let latest: NightSummary | undefined;
  let bugs: NightSummary['bugs'];
  let green: Markup | undefined;
  for (const night of nights) {
    sections.push(nightSection(night, latest === undefined, store));
    latest ??= night;
    bugs ??= night.bugs;
    // A shard has only a part of the tests.
    if (night.verdict === 'green' && (night.shard?.parts ?? 1) === 1) green ??= greenSentence(night);
  }
  const noGreen =
    sections.length === 1 ? 'This store has no earlier nightly run.' : 'No whole nightly run on this page was green.';
  const title = latest === undefined ? 'Nightly runs' : `${latest.verdict.toUpperCase()}: nightly runs`;
  return htmlPage({ title, style: `${styleOf('hunt')}${trendStyle}` }, [
    wayBack('..', 'Nightly runs'),
    latest !== undefined && header(latest, green ?? noGreen),
    sections.slice(0, 1),
    bugsSection(bugs ?? [], store),
    sections.slice(1),
  ]);
}

/** A night in the index of its store. */
export function indexedNight(night: NightSummary, store: string): IndexedJob {
  const { startedAt, verdict, reasons, doubts = [], findings, records } = night;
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
      page: latestPage([pageOf(first)], store),
    })),
    runs: testRows(records.filter(({ page }) => page === undefined)).flatMap(
      ({ pages }) => latestPage(pages, store) ?? [],
    ),
  };
}

function anchorOf(startedAt: string): string {
  return `night-${startedAt.replaceAll(/\D/g, '')}`;
}

function header(night: NightSummary, lastGreen: Content): Markup {
  const { verdict, startedAt } = night;
  return markup`<header id="${anchorOf(startedAt)}" class="verdict ${nightVerdicts[verdict].kind}"><h1><strong>${verdict.toUpperCase()}</strong> ${nightSentence(night)}.</h1>
<p class="faint">The latest nightly run, of ${minuteOf(startedAt)} UTC. ${amountText(night)}</p>
${verdict !== 'green' && markup`<p id="last-green">${lastGreen}</p>`}</header>`;
}

function greenSentence({ startedAt, records }: NightSummary): Markup {
  const tests = records.filter(({ kind }) => kind === 'test');
  const systems = Array.from(testedSystems(tests), ([name, versions]) => `${name} (${versions})`);
  const builtIn = tests.flatMap(({ systems: own, ownCommit }) =>
    own?.length === 0 && ownCommit !== undefined ? `the built-in node (${ownCommit})` : [],
  );
  const all = [...systems, ...new Set(builtIn)];
  return markup`The last green nightly run was <a href="#${anchorOf(startedAt)}">that of ${minuteOf(startedAt)} UTC</a>.${all.length > 0 && ` It tested ${all.join(', ')}.`}`;
}

function amountText({ records, findings, tookMs }: NightSummary): string {
  return `${counted(records.length, 'command')} in ${spanText(tookMs)}: ${countsText(records, findings)}.`;
}

/** The verdict of the latest night is the head of the page. */
function nightSection(night: NightSummary, isLatest: boolean, store: string): Markup {
  const { startedAt, verdict, reasons, doubts = [], notes = [], findings, gone, records } = night;
  const head = markup`<h2 id="${anchorOf(startedAt)}">Nightly run of ${minuteOf(startedAt)} UTC</h2>
<p class="verdict ${nightVerdicts[verdict].kind}"><strong>${verdict.toUpperCase()}</strong> ${nightSentence(night)}. ${amountText(night)}</p>`;
  const ofFindings = findings.map(findingReason);
  const incomplete = doubts
    .filter((doubt) => !nightSentence(night).includes(doubt))
    .map((doubt) => `Incomplete: ${doubt}.`);
  const tested = htmlList([...testedLines(records), ...accountLines(night)]);
  const isOfTest = (note: string): boolean => records.some(({ command }) => note.startsWith(`${command}: not tested:`));
  const ofTests = htmlList(notes.filter(isOfTest));
  return markup`<section>${!isLatest && head}
${htmlList([...reasons.filter((reason) => !ofFindings.includes(reason)), ...incomplete])}
${isLatest && findings.length > 0 && markup`<h2>${counted(findings.length, 'finding')}</h2>`}
${findings.map((finding) => findingSection(finding, records, store))}
${gone.length > 0 && markup`<p>${night.bugs ? 'Fixed' : 'Gone since the previous nightly run'}: ${gone.join(', ')}.</p>`}
${isLatest && tested !== null && markup`<h2>What was tested</h2>`}${tested}
${htmlList([...new Set([spoiledSentence(records) ?? [], notes.filter((note) => !isOfTest(note))].flat())])}
${ofTests !== null && markup`<details><summary>What each test has left out</summary>${ofTests}</details>`}
${night.warnings !== undefined && markup`<pre class="wrapped">${warningLines(night.warnings).join('\n')}</pre>`}
${records.length > 0 && markup`<details class="wide"${isLatest && ' open'}><summary>Tests</summary>${testsTable(records, store)}</details>`}
</section>`;
}

function findingSection(finding: NightlyFailure, records: readonly NightRecord[], store: string): Markup {
  const { state, ticket, sentence, fingerprint, times, first, shrunk, explanation = [] } = finding;
  const title = failureWords({ sentence, exitWords: first.exitWords }).what;
  const [run = null, hunt = null] = [pageOf(first), first.page ?? null].map((page) => latestPage([page], store));
  return markup`<section class="finding"><p><b>${ticket === null ? state : `${state} (${ticket})`}: ${title}</b></p>
${wholeSentence(sentence, title)}
${first.evidence !== undefined && markup`<p>${first.evidence}</p>`}
<p>${run !== null ? [pageLink(`../${run}`, 'The failing run'), 'has the operations, the logs and the faults.'] : 'This store has no page of its run.'}
${hunt !== null && [pageLink(`../${hunt}`, 'Its hunt'), 'has the experiments.']}</p>
<p class="faint">${counted(times, 'command')} showed it. Its fingerprint is ${fingerprint}${first.bug !== undefined && `, and its bug is ${first.bug}`}.</p>
${explanation.length > 0 && markup`<pre class="wrapped">${explanation.join('\n')}</pre>`}
${commandBox('Reproduce:', reproduceCommand(first, store))}
${commandBox('Shrunk:', shrunk)}
${commandBox('After a fix:', retestCommand(first, runsOfFinding(finding, records, store)))}</section>`;
}

function testsTable(records: readonly NightRecord[], store: string): Markup {
  const rows = testRows(records).map(({ kind, command, verdicts, tookMs, pages }) =>
    htmlRow([kind, markup`<code>${command}</code>`, verdicts, spanText(tookMs), link(pages, store)]),
  );
  return wideTable(['Kind', 'Command', 'Verdicts', 'Time', 'Latest page'], rows);
}

function testedLines(records: readonly NightRecord[]): readonly string[] {
  return Array.from(testedSystems(records), ([name, versions]) => `Tested: ${name}: ${versions}`);
}

function link(pages: readonly (string | null)[], store: string): Markup | false {
  const page = latestPage(pages, store);
  return page !== null && pageLink(`../${page}`, 'open');
}
