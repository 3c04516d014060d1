import { relative, resolve } from 'node:path';
import {
  type Content,
  counted,
  htmlList,
  htmlPage,
  type Markup,
  markup,
  spanText,
  styleOf,
  wayBack,
  wholeSentence,
  withShortNames,
} from '#foundation';
import { spreadSentence } from '#harness/judge';
import { failureWords, pageLink } from '#harness/report';
import { stopLines } from '../../runs/tried.ts';
import {
  changedLines,
  comparedLines,
  killedLines,
  reachedLine,
  repeatLines,
  runsLine,
  triedCases,
  workerLines,
} from '../hunt-text.ts';
import { blameSentence } from './blame-sentence.ts';
import { findingSection, type LinkTo, unknownSection } from './finding-section.ts';
import type { WatchedHunt } from './hunt-watch.ts';
import { testedTable } from './tested-table.ts';
import { timelineCharts } from './timeline-svg.ts';
import { assertionsSection, codeSection, pairsSection, placesSection, requestsSection } from './tried-sections.ts';

const changedShownMax = 500;

/** A hunt that has not ended. `leftMs` null: it has no time limit. `suspected`: the failures that it is running again. */
export type StillRunning = Readonly<{ leftMs: number | null; suspected: readonly string[]; updatedAt: Date }>;

/** A hunt as one page in `directory`. While it runs, the page loads itself again. */
export function huntPage(hunt: WatchedHunt, directory: string, running: StillRunning | null): string {
  const { verdict, sentence, failures, unknown, title, outlook, tried } = hunt;
  const { otherFailures = [] } = hunt;
  const linkTo: LinkTo = (run, text) =>
    run === null ? text : pageLink(`${relative(directory, resolve(run))}/report.html`, text);
  const isOpen = running !== null && verdict !== 'invalid';
  const word = isOpen ? 'RUNNING' : verdict.toUpperCase();
  const lead = failures.find((failure) => failure.sentence === sentence);
  const result = lead === undefined ? sentence : failureWords(lead).what;
  const heading = isOpen ? `No ${failures.length === 0 ? 'violation' : 'new finding'} so far.` : result;
  const blame = isOpen ? null : blameSentence(hunt);
  const surroundings = {
    linkTo,
    hasBaseline: hunt.baseline !== undefined,
    heading: failures.length === 1 ? heading : '',
  };
  const limits = [
    tried.clocks === undefined ? [] : spreadSentence(tried.clocks),
    killedLines(hunt),
    hunt.repeats?.first ? repeatLines(hunt) : [],
    workerLines(hunt.workers),
    stopLines(tried),
  ].flat();
  return htmlPage({ title: `${word}: hunt of ${title}`, style: styleOf('hunt', 'explained') }, [
    wayBack('../..', `Hunt of ${title}`),
    markup`<header class="verdict ${isOpen ? 'running' : verdict}"><h1><strong>${word}</strong> ${withShortNames(heading)}</h1>${lead === undefined && wholeSentence(heading)}
${blame !== null && markup`<p id="blame"><b>${blame}</b></p>`}
<p class="faint">Hunt of ${title}. ${runsLine(hunt)}</p></header>`,
    running !== null && runningNote(running),
    failures.length > 0 && [
      markup`<h2>${counted(failures.length, 'finding')}</h2>`,
      failures.map((failure) => findingSection(failure, surroundings)),
    ],
    changeSection(hunt),
    unknown.length > 0 && [markup`<h2>Runs that ended unknown</h2>`, unknown.map((run) => unknownSection(run, linkTo))],
    otherFailures.length > 0 && [
      markup`<h2>Other runs that failed</h2>`,
      otherFailures.map((one) => markup`<p>${linkTo(one.directory, 'A run')}: ${one.sentence} ${one.why}</p>`),
    ],
    markup`<h2>What was tested</h2>${testedTable(hunt)}`,
    limits.length > 0 && markup`<h2>Limits of this hunt</h2>${htmlList(limits)}`,
    assertionsSection(hunt),
    markup`<h2>Is another hour worth it?</h2><p id="outlook">${outlook.sentence}</p>`,
    statisticsSection(hunt),
    running === null &&
      markup`<p class="faint">This report is also in <a href="summary.txt">summary.txt</a> and <a href="hunt.json">hunt.json</a>.</p>`,
  ]);
}

/** No verdict depends on them, so they are folded. */
function statisticsSection(hunt: WatchedHunt): Markup {
  const { timeline, memory, coverage, repeats } = hunt;
  const lines = [...triedCases(hunt), reachedLine(hunt), ...(repeats?.first ? [] : repeatLines(hunt))];
  return markup`<details id="statistics"><summary>Statistics of the search${coverage !== undefined && ', and code coverage'}</summary>
${htmlList(lines)}
<div class="charts">${timelineCharts(timeline)}</div>
${timeline.length > 1 && markup`<p class="faint">What the runs have reached over time, with earlier hunts and with the code of dependencies. A red line marks a finding.</p>`}
${coverage !== undefined && codeSection(coverage)}
${memory !== undefined && [pairsSection(memory), requestsSection(memory), placesSection(memory)]}</details>`;
}

function changeSection(hunt: WatchedHunt): Content {
  if (hunt.baseline === undefined) return null;
  const lines = [...comparedLines(hunt), ...changedLines(hunt, changedShownMax)].map((line) => line.trim());
  const isRepeated = (line: string, at: number): boolean => lines.slice(0, at).some((one) => one.includes(line));
  return [
    markup`<h2>The change</h2><p>Baseline: <code>${hunt.baseline}</code></p>`,
    lines.map((line, at) => !isRepeated(line, at) && markup`<p>${line}</p>`),
  ];
}

/** A killed hunt cannot say that it has ended, so the page tells that by its age. It waits while the reader has opened or selected something. */
function runningNote({ leftMs, suspected, updatedAt }: StillRunning): Markup {
  return markup`<p id="running" data-updated="${updatedAt.getTime()}">The hunt is running${leftMs === null ? '' : `, with ${spanText(leftMs)} left`}. This page updates itself.</p>
${htmlList(suspected.map((sentence) => `Not yet confirmed: ${sentence}`))}
<script type="module">
const note = document.getElementById('running');
const updated = new Date(Number(note.dataset.updated));
if (Date.now() - updated > 120000) note.textContent = 'The hunt has not written this page since ' + updated.toLocaleString() + '. It may have been killed.';
setInterval(() => {
  if (document.querySelector('details[open]') === null && getSelection().isCollapsed) location.reload();
}, 3000);
</script>`;
}
