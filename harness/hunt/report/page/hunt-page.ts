import { dirname, relative, resolve } from 'node:path';
import { type Content, counted, htmlList, htmlPage, type Markup, markup, spanText, styleOf } from '#foundation';
import { explainedList } from '../../../report/page/explained-section.ts';
import { pageLink } from '../../../report/store-index.ts';
import { stopLines, triedLines } from '../../runs/tried.ts';
import type { ReportedFailure, ReportedRun } from '../hunt-report.ts';
import { changedLines, doubtLines, raceLines, reachedLine, runsLine, standingLabels } from '../hunt-text.ts';
import type { WatchedHunt } from './hunt-watch.ts';
import { timelineCharts } from './timeline-svg.ts';
import { assertionsSection, codeSection, pairsSection, placesSection } from './tried-sections.ts';

const changedShownMax = 500;

/** A hunt that has not ended. `leftMs` null: it has no time limit. `suspected`: the failures that it is running again. */
export type StillRunning = Readonly<{ leftMs: number | null; suspected: readonly string[]; updatedAt: Date }>;

/** A hunt as one page in `directory`. While it runs, the page loads itself again. */
export function huntPage(hunt: WatchedHunt, directory: string, running: StillRunning | null): string {
  const { verdict, sentence, failures, unknown, title, outlook, timeline, memory, coverage } = hunt;
  const { otherFailures = [] } = hunt;
  const linkTo = (run: string | null, text: string): Content =>
    run === null ? text : pageLink(`${relative(directory, resolve(run))}/report.html`, text);
  const link = (run: ReportedRun): Content => linkTo(run.directory, `Run ${run.run}`);
  const isOpen = running !== null && verdict !== 'invalid';
  const word = isOpen ? 'RUNNING' : verdict.toUpperCase();
  const doubts = doubtLines(hunt);
  return htmlPage({ title: `${word}: hunt of ${title}`, style: styleOf('hunt', 'explained') }, [
    markup`<header class="verdict ${isOpen ? 'running' : verdict}"><h1><strong>${word}</strong> ${isOpen ? `No ${failures.length === 0 ? 'violation' : 'new finding'} so far.` : sentence}</h1>
<p class="faint">Hunt of ${title}. ${runsLine(hunt)} <a href="../../index.html">All hunts and runs</a></p></header>`,
    running !== null && runningNote(running),
    failures.length > 0 && [
      markup`<h2>${counted(failures.length, 'finding')}</h2>`,
      failures.map((failure) => [
        hunt.baseline !== undefined && standingHeading(failure),
        findingSection(failure, link(failure), linkTo),
      ]),
    ],
    hunt.baseline !== undefined && [
      markup`<h2>The change</h2>`,
      changedLines(hunt, changedShownMax).map((line) => markup`<p>${line.trim()}</p>`),
    ],
    unknown.length > 0 && [
      markup`<h2>Runs that ended unknown</h2>`,
      unknown.map((run) => unknownSection(run, link(run))),
    ],
    otherFailures.length > 0 && [
      markup`<h2>Other runs that failed</h2>`,
      otherFailures.map((one) => markup`<p>${linkTo(one.directory, 'A run')}: ${one.sentence} ${one.why}</p>`),
    ],
    markup`<h2>Is another hour worth it?</h2><p id="outlook">${outlook.sentence}</p>
<div class="charts">${timelineCharts(timeline)}</div>
${timeline.length > 1 && markup`<p class="faint">What the runs have reached over time, with earlier hunts and with the code of dependencies. A red line marks a finding.</p>`}`,
    doubts.length > 0 && [markup`<h2>Worth knowing</h2>`, htmlList(doubts)],
    assertionsSection(hunt),
    markup`<h2>Faults</h2>${htmlList([...triedLines(hunt.tried), ...stopLines(hunt.tried), ...raceLines(hunt), reachedLine(hunt)])}`,
    memory !== undefined && [pairsSection(memory), placesSection(memory)],
    coverage !== undefined && codeSection(coverage),
  ]);
}

function standingHeading({ violations: [own] = [] }: ReportedFailure): Markup {
  return markup`<p><b>${standingLabels[own?.standing ?? 'new']}</b> ${own?.evidence ?? ''}</p>`;
}

function findingSection(
  failure: ReportedFailure,
  link: Content,
  linkTo: (run: string, text: string) => Content,
): Markup {
  const { sentence, count, shrink, replay, explanations, alsoSeen, difference } = failure;
  return markup`<section class="finding"><p><b>${sentence}</b></p>
${difference !== undefined && markup`<pre class="wrapped">${difference.lines.join('\n')}</pre><p>${linkTo(dirname(difference.page), 'Both builds side by side')}</p>`}
${explanations.map((explained, place) => [place > 0 && markup`<p>It also came in another way:</p>`, explainedList(explained, linkTo)])}
${alsoSeen.map((other) => markup`<p>Also seen: ${other}</p>`)}
<p>${link} has the operations, the logs and the faults.${count > 1 && ` ${counted(count - 1, 'more run')} failed in this way.`}</p>
${command('Next, make it small:', shrink)}
${command('Its test file, for "retest":', failure.test)}
<details><summary>Repeat it</summary>${command('From its files:', replay)}${seededCommands(failure)}</details></section>`;
}

function unknownSection(run: ReportedRun, link: Content): Markup {
  const { sentence, count, reproduce } = run;
  return markup`<p>${link}${count > 1 && `, and ${count - 1} more like it`}: ${sentence}</p>
${reproduce !== undefined && markup`<details><summary>Repeat it</summary>${seededCommands(run)}</details>`}`;
}

function seededCommands({ reproduce, later }: ReportedRun): Content {
  return [
    command('From its seed:', reproduce),
    later.map((one) => [markup`<p>Run ${one.run}: ${one.sentence}</p>`, command('From its seed:', one.reproduce)]),
  ];
}

function command(label: string, text: string | undefined): Content {
  return text !== undefined && markup`<p class="command"><span>${label}</span><code>${text}</code></p>`;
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
