import { readFileSync } from 'node:fs';
import module from 'node:module';
import type { ExplanationForms } from '#checker';
import {
  abridged,
  type Content,
  htmlList,
  htmlPage,
  htmlRow,
  htmlTable,
  type Markup,
  markup,
  moduleUrl,
  styleOf,
  trusted,
  wholeSentence,
  withShortNames,
} from '#foundation';
import type { Judgement } from '#harness/judge';
import type { RunCosts, SystemDrawing, SystemTable } from '#interfaces';
import { addedTable } from '../added-rows.ts';
import type { BuildsCompared } from '../builds-compared.ts';
import type { Cause } from '../cause/cause.ts';
import { coverageTable } from '../coverage-rows.ts';
import { messagesSection } from '../messages/messages-section.ts';
import type { PageMessages } from '../messages/page-messages.ts';
import type { Twins } from '../messages/twins.ts';
import { operationRows } from '../operation-rows.ts';
import type { FailedScene } from '../scene/failed-scene.ts';
import { sceneTitle } from '../scene/scene-story.ts';
import { sceneFigure } from '../scene/scene-svg.ts';
import { accountLists, findingGroups, simulationSentences } from '../summary.ts';
import { windowStartMs } from '../window-start.ts';
import { costPlots } from './cost-plots.ts';
import { overviewSvg } from './overview-svg.ts';
import type { PageData } from './page-data.ts';
import type { PageLogs } from './page-logs.ts';
import { buildsSection, twinsSection } from './side-by-side.ts';
import { violationContext } from './violation-context.ts';

export type ReportPageParts = Readonly<{
  judgement: Judgement;
  data: PageData;
  /** Null: no node has a log. */
  logs: PageLogs | null;
  /** Null or absent: the run has none. */
  messages?: PageMessages | null;
  /** Null or absent: the run has not recorded them. */
  costs?: RunCosts | null;
  cause: Cause;
  /** The command that repeats the run. */
  reproduce: string;
  /** The explanation of an invalid history; null if the history is valid or undecided. */
  explanation: ExplanationForms | null;
  /** What experiments have shown, and the twins that they compared. Null or absent: there are none. */
  explained?: Markup | null;
  twins?: Twins | null;
  /** Null or absent: the run was not compared with a baseline. */
  builds?: BuildsCompared | null;
  /** How the violation happened inside the system; null: there is none, or the system draws nothing. */
  drawing: SystemDrawing | null;
}>;

type Cell = string | number;

const operationHeads = ['', 'ok', 'fail', 'unknown', 'Median ms', '99 % ms', 'Most ms'];

/** A run as one self-contained page. Without scripts it shows everything except individual operations, costs and log lines. */
export function reportPage(parts: ReportPageParts): string {
  const { judgement, data, logs, messages = null, cause, reproduce, explanation, drawing } = parts;
  const { explained = null, twins = null, builds = null } = parts;
  const { verdict, plan, facts, evidence } = judgement;
  const where = `${plan.scenario} with ${facts.system.title}, on ${plan.environment}, seed ${plan.seed}`;
  const sentence = abridged(cause.sentence);
  const title = `${verdict.toUpperCase()}: ${plan.scenario}, seed ${plan.seed}`;
  const style = styleOf(
    'run',
    ...(messages === null ? [] : ['run-messages' as const]),
    ...(explained === null && twins === null && builds === null ? [] : ['explained' as const]),
  );
  const inShort = [
    ...(verdict === 'invalid' ? violationContext(facts) : []),
    ...(explained === null ? cause.faults : []),
  ];
  return htmlPage({ title, style }, [
    markup`<header class="verdict ${verdict}"><h1><strong>${verdict.toUpperCase()}</strong> ${withShortNames(sentence)}</h1>${wholeSentence(sentence)}
<p class="faint">${where}${facts.isInterrupted && ' (interrupted)'}</p></header>
<p class="command"><span>Reproduce:</span><code id="command">${reproduce}</code><button id="copy" type="button">Copy</button></p>`,
    builds !== null && buildsSection(builds),
    explained !== null && [markup`<h2>What the experiments show</h2>`, explained],
    twins !== null && twinsSection(twins),
    cause.scene !== undefined && sceneSection(cause.scene, explained !== null),
    inShort.length > 0 && foldedSection('In short', inShort, inShortShown),
    cause.crashes.length > 0 && listSection('Crashes', cause.crashes),
    cause.stuck.length > 0 && foldedSection('While it was stuck', cause.stuck, inShortShown),
    cause.errors.length > 0 && listSection('The servers said', cause.errors),
    logs !== null && markup`<p><a href="#logs">Logs of the nodes</a></p>`,
    explanation !== null && violationSection(explanation),
    messages !== null && messagesSection(messages),
    findingSections(judgement, cause),
    accountLists(judgement).map(({ label, items }) => listSection(label, items)),
    systemTable(facts.system.violation),
    drawing !== null && drawingSection(drawing),
    markup`<h2>The run over time</h2>`,
    chart(data, logs, parts.costs ?? null),
    tableSection('Fault windows', windowRows(judgement)),
    systemTable(addedTable(facts.addedFaults, Number.POSITIVE_INFINITY)),
    facts.windows.length > 0 && systemTable(coverageTable(facts.coverage)),
    listSection('Evidence', evidence),
    facts.simulation !== undefined && listSection('Simulation', simulationSentences(facts.simulation)),
    tableSection('Operations', [operationHeads, ...operationRows(judgement, (ms) => ms?.toFixed(1) ?? '')]),
    systemTable(facts.system.table && { ...facts.system.table, rows: [['', ''], ...facts.system.table.rows] }),
    scriptWithData(browserScript('chart'), { id: 'data', data }),
    logs !== null && scriptWithData(browserScript('logs'), { id: 'log-data', data: logs }),
    messages !== null && scriptWithData(browserScript('messages'), { id: 'message-data', data: messages }),
  ]);
}

function scriptWithData(script: string, { id, data }: Readonly<{ id: string; data: unknown }>): Markup {
  // Entities mean nothing in a script. With this escape the JSON cannot close its element.
  const json = JSON.stringify(data).replaceAll('<', String.raw`\u003c`);
  return markup`<script id="${id}" type="application/json">${trusted(json)}</script>
<script type="module">${trusted(script)}</script>`;
}

/** An explanation has a smaller form of the scene, so this one is folded then. */
function sceneSection(scene: FailedScene, isFolded: boolean): Markup {
  const [title, figure] = [sceneTitle(scene), sceneFigure(scene)];
  return isFolded
    ? markup`<details><summary>${title}</summary>${figure}</details>`
    : markup`<h2>${title}</h2>${figure}`;
}

function violationSection({ svg, words }: ExplanationForms): Content {
  return [
    markup`<h2>What is impossible</h2>`,
    svg !== null && markup`<div class="scroll">${trusted(svg)}</div>`,
    htmlList([...words.sentences, ...words.operations]),
    markup`<p><a href="violation.html">All steps of the legal orders</a> (violation.html, in the same directory)</p>`,
  ];
}

function findingSections(judgement: Judgement, cause: Cause): Content {
  return findingGroups(judgement, cause).map(({ kind, heading, sentences }) =>
    kind === 'consequence' || (kind === 'unknown' && judgement.verdict === 'invalid')
      ? markup`<details><summary>${heading} (${sentences.length})</summary>${htmlList(sentences)}</details>`
      : foldedSection(heading, sentences),
  );
}

/** One bug can cause a hundred findings, which would push the votes and the diagram out of sight. */
const findingsShown = 5;
const inShortShown = 10;

function foldedSection(heading: string, sentences: readonly string[], shown: number = findingsShown): Content {
  const more = sentences.slice(shown);
  return [
    listSection(heading, sentences.slice(0, shown)),
    more.length > 0 && markup`<details><summary>${more.length} more</summary>${htmlList(more)}</details>`,
  ];
}

function chart(data: PageData, logs: PageLogs | null, costs: RunCosts | null): Markup {
  const hasBlamed = data.operations.isBlamed.includes(1);
  const choice = (id: string, name: string): Markup =>
    markup`<label>${name} <select id="${id}"><option value="-1">all</option></select></label>`;
  return markup`<div id="static">${overviewSvg(data)}</div>
<div id="interactive" hidden>
<div class="tools">${choice('f', 'Operation')}${choice('node', 'Node')}${choice('outcome', 'Outcome')}
<label>Process <input id="process" inputmode="numeric"></label><label>Key or value <input id="text" type="search"></label></div>
<div class="tools"><button id="closer" type="button">Zoom in</button><button id="farther" type="button">Zoom out</button><button id="earlier" type="button">Earlier</button><button id="later" type="button">Later</button><button id="all" type="button">Whole run</button>${hasBlamed ? markup`<button id="blamed" type="button">The violation</button>` : ''}</div>
<div id="frame"><canvas id="chart" tabindex="0" role="img" aria-label="Latency of each operation, operations over time, and faults of each node. The list below has the same operations."></canvas><div id="tip" hidden></div></div>
${costPlots(costs, data)}
<p class="faint">Each point is an operation: when it began, and how long it took. Blue: ok, grey: definitely failed, orange: unknown${hasBlamed ? ', red: part of the violation' : ''}. Drag to zoom; with the keyboard: arrows, + and -, 0 for the whole run. Long values are cut; history.jsonl has them.</p>
${logs !== null && [logSection(logs), markup`<h2>Operations in view</h2>`]}
<p id="count" aria-live="polite"></p>
<div id="list" class="scroll" tabindex="0"><table><thead><tr><th>Second</th><th>Process</th><th>Node</th><th>Operation</th><th>Key</th><th>Request → response</th><th>Outcome</th><th>ms</th></tr></thead><tbody id="rows"></tbody></table></div>
</div>`;
}

function logSection({ notes, openAtMs, events }: PageLogs): Markup {
  const opening = events.some(({ kind }) => kind === 'violation') ? 'the violation' : 'the crash';
  return markup`<h2 id="logs">Logs of the nodes</h2>
<div class="tools"><label>Node <select id="log-node"><option value="-1">all</option></select></label><label>Text <input id="log-text" type="search" placeholder="leader|error"></label>${openAtMs === null ? '' : markup`<button id="log-open" type="button">Go to ${opening}</button>`}<span id="log-count" class="faint" aria-live="polite"></span></div>
<div id="log" tabindex="0"><button id="log-earlier" type="button">Earlier lines</button><table><thead><tr><th>Second</th><th>Node</th><th>Line</th><th>Text</th></tr></thead><tbody id="log-rows"></tbody></table><button id="log-later" type="button">Later lines</button></div>
${faint(['Bold rows are from the controller. The ticks in the chart are the matching lines; click the chart to go to a time.', ...notes])}`;
}

function listSection(heading: string, sentences: readonly string[]): Markup {
  return markup`<h2>${heading}</h2>${htmlList(sentences)}`;
}

/** The first row has the headings. */
function tableSection(heading: string, [head = [], ...rows]: readonly (readonly Cell[])[]): Content {
  if (rows.length === 0) return null;
  const body = rows.map((row) => htmlRow(row));
  return markup`<h2>${heading}</h2><div class="scroll">${htmlTable(head, body)}</div>`;
}

function systemTable(table: SystemTable | null): Content {
  return table !== null && [tableSection(table.heading, table.rows), faint(table.notes ?? [])];
}

function drawingSection({ heading, svg, notes }: SystemDrawing): Content {
  const picture = svg !== null && markup`<div class="scroll" tabindex="0">${trusted(svg)}</div>`;
  return [markup`<h2>${heading}</h2>`, picture, faint(notes)];
}

function faint(notes: readonly string[]): Content {
  return notes.map((note) => markup`<p class="faint">${note}</p>`);
}

function windowRows({ facts }: Judgement): readonly (readonly Cell[])[] {
  const seconds = (ms: number): string => (ms / 1000).toFixed(1);
  return [
    ['Window', 'From s', 'To s', 'Fault', 'Effect', 'ok', 'fail', 'unknown', 'Targets', 'Observed'],
    ...facts.windows.map(({ number, endMs, text, outcome, counts, targets, evidence, ...window }) => [
      number,
      seconds(windowStartMs(window)),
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

const scripts = new Map<string, string>();

/** A script of the page, as browsers run it. */
function browserScript(name: 'chart' | 'logs' | 'messages'): string {
  const known = scripts.get(name);
  if (known !== undefined) return known;
  const url = {
    chart: moduleUrl('harness/report/page/browser.ts'),
    logs: moduleUrl('harness/report/page/log-browser.ts'),
    messages: moduleUrl('harness/report/page/message-browser.ts'),
  }[name];
  // The package ships bundles of JavaScript, and runs on Node versions that cannot strip types.
  const script = url.pathname.endsWith('.ts') ? unbundledScript(url) : readFileSync(url, 'utf8');
  scripts.set(name, script);
  return script;
}

/** A source without its types, and with each file that it imports in place of the import. */
function unbundledScript(url: URL): string {
  return module
    .stripTypeScriptTypes(readFileSync(url, 'utf8'))
    .replaceAll(/^import \{.*\} from '(.*)';$/gm, (_, path: string) => unbundledScript(new URL(path, url)));
}
