import type { ExplanationForms } from '#checker';
import { escapedXml } from '#foundation';
import type { SystemDrawing, SystemTable } from '#interfaces';
import type { Judgement } from '../../judge/judge-run.ts';
import { coverageTable } from '../coverage-rows.ts';
import { findingGroups, simulationSentences, verdictSentence } from '../summary.ts';
import { browserScript } from './browser-script.ts';
import { htmlPage } from './html-page.ts';
import { overviewSvg } from './overview-svg.ts';
import type { PageData } from './page-data.ts';
import type { PageLogs } from './page-logs.ts';
import { violationContext } from './violation-context.ts';

export type ReportPageParts = Readonly<{
  judgement: Judgement;
  data: PageData;
  /** Null: no node has a log. */
  logs: PageLogs | null;
  /** The sentences about the faults of an invalid run. */
  faults: readonly string[];
  /** The command that repeats the run. */
  reproduce: string;
  /** The explanation of an invalid history; null if the history is valid or undecided. */
  explanation: ExplanationForms | null;
  /** How the violation happened inside the system; null: there is none, or the system draws nothing. */
  drawing: SystemDrawing | null;
}>;

type Cell = string | number;

/** A run as one self-contained page. Without scripts it shows everything except individual operations and log lines. */
export function reportPage({
  judgement,
  data,
  logs,
  faults,
  reproduce,
  explanation,
  drawing,
}: ReportPageParts): string {
  const { verdict, plan, facts, evidence } = judgement;
  const where = `${plan.scenario} with ${facts.system.title}, on ${plan.environment}, seed ${plan.seed}`;
  const body = [
    `<header class="verdict ${verdict}"><h1><strong>${verdict.toUpperCase()}</strong> ${escapedXml(verdictSentence(judgement))}</h1>`,
    `<p class="faint">${escapedXml(where)}${facts.isInterrupted ? ' (interrupted)' : ''}</p></header>`,
    `<p class="command"><code id="command">${escapedXml(reproduce)}</code><button id="copy" type="button">Copy</button></p>`,
    ...(verdict === 'invalid' ? [listSection('In short', [...violationContext(facts), ...faults])] : []),
    ...(logs === null ? [] : ['<p><a href="#logs">Logs of the nodes</a></p>']),
    ...crashSection(logs?.crashes ?? []),
    ...violationSection(explanation),
    ...findingSections(judgement),
    ...systemTable(facts.system.violation),
    ...drawingSection(drawing),
    '<h2>The run over time</h2>',
    chart(data, logs),
    ...tableSection('Fault windows', windowRows(judgement)),
    ...(facts.windows.length === 0 ? [] : systemTable(coverageTable(facts.coverage))),
    listSection('Evidence', evidence),
    ...(facts.simulation === undefined ? [] : [listSection('Simulation', simulationSentences(facts.simulation))]),
    ...tableSection('Operations', operationRows(judgement)),
    ...systemTable(facts.system.table && { ...facts.system.table, rows: [['', ''], ...facts.system.table.rows] }),
  ];
  return htmlPage(`${verdict.toUpperCase()}: ${plan.scenario}, seed ${plan.seed}`, [
    ...body,
    `<script id="data" type="application/json">${jsonForHtml(data)}</script>`,
    `<script type="module">${browserScript('chart')}</script>`,
    ...(logs === null
      ? []
      : [
          `<script id="log-data" type="application/json">${jsonForHtml(logs)}</script>`,
          `<script type="module">${browserScript('logs')}</script>`,
        ]),
  ]);
}

/** Escapes JSON so that it cannot close its HTML element. */
function jsonForHtml(data: unknown): string {
  return JSON.stringify(data).replaceAll('<', String.raw`\u003c`);
}

function violationSection(explanation: ExplanationForms | null): readonly string[] {
  if (explanation === null) return [];
  const { svg, words } = explanation;
  return [
    '<h2>What is impossible</h2>',
    ...(svg === null ? [] : [`<div class="scroll">${svg}</div>`]),
    `<ul>${[...words.sentences, ...words.operations].map((sentence) => `<li>${escapedXml(sentence)}</li>`).join('\n')}</ul>`,
    '<p><a href="violation.html">All steps of the legal orders</a> (violation.html, in the same directory)</p>',
  ];
}

/** One bug can cause a hundred findings, which would push the votes and the diagram out of sight. */
const findingsShown = 5;

function findingSections(judgement: Judgement): readonly string[] {
  return findingGroups(judgement).flatMap(({ kind, heading, sentences }) =>
    // A violation often stops the cluster, so other evidence is missing too.
    judgement.verdict === 'invalid' && kind === 'unknown'
      ? [`<details><summary>Other missing evidence (${sentences.length})</summary>${list(sentences)}</details>`]
      : [listSection(heading, sentences.slice(0, findingsShown)), ...folded(sentences.slice(findingsShown))],
  );
}

function crashSection(crashes: readonly string[]): readonly string[] {
  if (crashes.length === 0) return [];
  return [
    listSection('Nodes that ended by themselves', crashes.slice(0, findingsShown)),
    ...folded(crashes.slice(findingsShown)),
  ];
}

function folded(sentences: readonly string[]): readonly string[] {
  return sentences.length === 0
    ? []
    : [`<details><summary>${sentences.length} more</summary>${list(sentences)}</details>`];
}

function chart(data: PageData, logs: PageLogs | null): string {
  const hasBlamed = data.operations.isBlamed.includes(1);
  const choice = (id: string, name: string): string =>
    `<label>${name} <select id="${id}"><option value="-1">all</option></select></label>`;
  return `<div id="static">${overviewSvg(data)}</div>
<div id="interactive" hidden>
<div class="tools">${choice('f', 'Operation')}${choice('node', 'Node')}${choice('outcome', 'Outcome')}
<label>Process <input id="process" inputmode="numeric"></label><label>Key or value <input id="text" type="search"></label></div>
<div class="tools"><button id="closer" type="button">Zoom in</button><button id="farther" type="button">Zoom out</button><button id="earlier" type="button">Earlier</button><button id="later" type="button">Later</button><button id="all" type="button">Whole run</button>${hasBlamed ? '<button id="blamed" type="button">The violation</button>' : ''}</div>
<div id="frame"><canvas id="chart" tabindex="0" role="img" aria-label="Latency of each operation, operations over time, and faults of each node. The list below has the same operations."></canvas><div id="tip" hidden></div></div>
<p class="faint">Each point is an operation: when it began, and how long it took. Blue: ok, grey: definitely failed, orange: unknown${hasBlamed ? ', red: part of the violation' : ''}. Drag to zoom; with the keyboard: arrows, + and -, 0 for the whole run.</p>
${logs === null ? '' : `${logSection(logs)}\n<h2>Operations in view</h2>`}
<p id="count" aria-live="polite"></p>
<div id="list" class="scroll" tabindex="0"><table><thead><tr><th>Second</th><th>Process</th><th>Node</th><th>Operation</th><th>Key</th><th>Request → response</th><th>Outcome</th><th>ms</th></tr></thead><tbody id="rows"></tbody></table></div>
</div>`;
}

function logSection({ notes, openAtMs, events }: PageLogs): string {
  const opening = events.some(({ kind }) => kind === 'violation') ? 'the violation' : 'the crash';
  return `<h2 id="logs">Logs of the nodes</h2>
<div class="tools"><label>Node <select id="log-node"><option value="-1">all</option></select></label><label>Text <input id="log-text" type="search" placeholder="leader|error"></label>${openAtMs === null ? '' : `<button id="log-open" type="button">Go to ${opening}</button>`}<span id="log-count" class="faint" aria-live="polite"></span></div>
<div id="log" tabindex="0"><button id="log-earlier" type="button">Earlier lines</button><table><thead><tr><th>Second</th><th>Node</th><th>Line</th><th>Text</th></tr></thead><tbody id="log-rows"></tbody></table><button id="log-later" type="button">Later lines</button></div>
${['Bold rows are from the controller. The ticks in the chart are the matching lines; click the chart to go to a time.', ...notes].map((note) => `<p class="faint">${escapedXml(note)}</p>`).join('\n')}`;
}

function listSection(heading: string, sentences: readonly string[]): string {
  return `<h2>${escapedXml(heading)}</h2>${list(sentences)}`;
}

function list(sentences: readonly string[]): string {
  return `<ul>${sentences.map((sentence) => `<li>${escapedXml(sentence)}</li>`).join('\n')}</ul>`;
}

/** The first row has the headings. */
function tableSection(heading: string, [head = [], ...rows]: readonly (readonly Cell[])[]): readonly string[] {
  if (rows.length === 0) return [];
  const cells = (row: readonly Cell[], tag: 'td' | 'th'): string =>
    `<tr>${row.map((cell) => `<${tag}>${escapedXml(String(cell))}</${tag}>`).join('')}</tr>`;
  const top = head.some((cell) => cell !== '') ? `<thead>${cells(head, 'th')}</thead>` : '';
  return [
    `<h2>${escapedXml(heading)}</h2><div class="scroll"><table>${top}<tbody>${rows.map((row) => cells(row, 'td')).join('\n')}</tbody></table></div>`,
  ];
}

function systemTable(table: SystemTable | null): readonly string[] {
  if (table === null) return [];
  const { heading, rows, notes = [] } = table;
  return [...tableSection(heading, rows), ...notes.map((note) => `<p class="faint">${escapedXml(note)}</p>`)];
}

function drawingSection(drawing: SystemDrawing | null): readonly string[] {
  if (drawing === null) return [];
  const { heading, svg, notes } = drawing;
  return [
    `<h2>${escapedXml(heading)}</h2>`,
    ...(svg === null ? [] : [`<div class="scroll" tabindex="0">${svg}</div>`]),
    ...notes.map((note) => `<p class="faint">${escapedXml(note)}</p>`),
  ];
}

function windowRows({ facts }: Judgement): readonly (readonly Cell[])[] {
  const seconds = (ms: number): string => (ms / 1000).toFixed(1);
  return [
    ['Window', 'From s', 'To s', 'Fault', 'Effect', 'ok', 'fail', 'unknown', 'Targets', 'Observed'],
    ...facts.windows.map(({ number, startMs, endMs, text, outcome, counts, targets, evidence }) => [
      number,
      seconds(startMs),
      seconds(endMs),
      text,
      outcome,
      counts.ok,
      counts.fail,
      counts.info,
      targets,
      evidence,
    ]),
  ];
}

function operationRows({ summary }: Judgement): readonly (readonly Cell[])[] {
  const all = { ...summary.byFunction, all: { counts: summary.total, latency: summary.latency } };
  const ms = (value: number | undefined): string => (value === undefined ? '' : value.toFixed(1));
  return [
    ['', 'ok', 'fail', 'unknown', 'Median ms', '99 % ms', 'Most ms'],
    ...Object.entries(all).map(([f, { counts, latency }]) => [
      f,
      counts.ok,
      counts.fail,
      counts.info,
      ms(latency?.p50Ms),
      ms(latency?.p99Ms),
      ms(latency?.maxMs),
    ]),
  ];
}
