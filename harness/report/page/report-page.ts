import { readFileSync } from 'node:fs';
import module from 'node:module';
import type { ExplanationForms } from '#checker';
import {
  abridged,
  type Content,
  htmlList,
  htmlPage,
  htmlRow,
  type Markup,
  markup,
  moduleUrl,
  styleOf,
  trusted,
  wholeSentence,
  wideTable,
  withShortNames,
} from '#foundation';
import { type Judgement, windowStartMs } from '#harness/judge';
import type { RunCosts, SystemDrawing, SystemTable } from '#interfaces';
import { addedTable } from '../added-rows.ts';
import type { BuildsCompared } from '../builds-compared.ts';
import type { Cause } from '../cause/cause.ts';
import { coverageTable } from '../coverage-rows.ts';
import { messagesSection } from '../messages/messages-section.ts';
import type { PageMessages } from '../messages/page-messages.ts';
import type { Twins } from '../messages/twins.ts';
import { operationRows } from '../operation-rows.ts';
import { isTooLongToPrint } from '../reproduce-line.ts';
import type { FailedScene } from '../scene/failed-scene.ts';
import { sceneTitle } from '../scene/scene-story.ts';
import { sceneFigure } from '../scene/scene-svg.ts';
import { findingGroups, simulationSentences } from '../summary.ts';
import { chartSection } from './chart-section.ts';
import type { PageData } from './page-data.ts';
import type { PageFailure } from './page-failure.ts';
import type { PageLogs } from './page-logs.ts';
import { pageWords } from './page-words.ts';
import { outageSection, runBrief } from './run-brief.ts';
import { buildsSection, twinsSection } from './side-by-side.ts';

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
  /** Null: nothing went wrong, or the run does not tell when. */
  failure: PageFailure | null;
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
  const { judgement, data, logs, messages = null, cause, failure, reproduce, explanation, drawing } = parts;
  const { explained = null, twins = null, builds = null } = parts;
  const { verdict, plan, facts, evidence } = judgement;
  const where = `${plan.scenario} with ${facts.system.title}, on ${plan.environment}, seed ${plan.seed}`;
  const sentence = abridged(cause.sentence);
  const title = `${verdict.toUpperCase()}: ${plan.scenario}, seed ${plan.seed}`;
  const style = styleOf('run', 'explained', ...(messages === null ? [] : ['run-messages' as const]));
  const groups = findingGroups(judgement, cause);
  const command = markup`<p class="command"><span>Reproduce:</span><code id="command">${reproduce}</code><button id="copy" type="button">Copy</button></p>`;
  const contents = [
    ['plot', 'Plot', true],
    ['operations', 'Operations', true],
    ['logs', 'Logs', logs !== null],
    ['messages', 'Messages', messages !== null],
    ['faults', 'Faults', facts.windows.length > 0],
    ['words', 'Terms', true],
  ] as const;
  const content = markup`${[
    markup`<header class="verdict ${verdict}"><h1><strong>${verdict.toUpperCase()}</strong> ${withShortNames(sentence)}</h1>${wholeSentence(sentence)}
<p class="faint">${where}${facts.isInterrupted && ' (interrupted)'}</p></header>`,
    runBrief({ judgement, cause, data, failure, isExplained: explained !== null }),
    !isTooLongToPrint(reproduce) && command,
    markup`<nav class="tools" aria-label="Contents">${contents.map(([id, text, isThere]) => isThere && markup`<a href="#${id}">${text}</a>`)}</nav>`,
    builds !== null && buildsSection(builds),
    explained !== null && [markup`<h2>What the experiments show</h2>`, explained],
    twins !== null && twinsSection(twins),
    cause.scene !== undefined && sceneSection(cause.scene, explained !== null),
    explanation !== null && violationSection(explanation),
    outageSection(failure),
    // The drawing of an explanation says the same as its findings.
    groups.map(({ kind, heading, sentences }) =>
      kind === verdict && (explanation === null || cause.violations.length > 1)
        ? shortSection(heading, sentences)
        : foldedList(heading, sentences),
    ),
    foldedList('Crashes, with their messages and stacks', cause.crashes),
    foldedList('What the nodes did meanwhile', cause.stuck),
    systemTable(facts.system.violation),
    drawing !== null && drawingSection(drawing),
    chartSection(data, logs, parts.costs ?? null),
    // Above, it would push the evidence out of sight.
    isTooLongToPrint(reproduce) && command,
    messages !== null && messagesSection(messages),
    facts.windows.length > 0 && markup`<h2 id="faults">Fault windows</h2>${table(windowRows(judgement))}`,
    foldedTable(addedTable(facts.addedFaults, Number.POSITIVE_INFINITY)),
    facts.windows.length > 0 && foldedTable(coverageTable(facts.coverage)),
    // The table of the operations has the latencies.
    listSection(
      'Evidence',
      evidence.filter((line) => !line.startsWith('Latency: ')),
    ),
    facts.simulation !== undefined && foldedList('Simulation', simulationSentences(facts.simulation)),
    systemTable(operationsTable(judgement, data)),
    systemTable(facts.system.table && { ...facts.system.table, rows: [['', ''], ...facts.system.table.rows] }),
  ]}`;
  return htmlPage({ title, style }, [
    content,
    pageWords(content),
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
    svg !== null && markup`<div class="scroll" tabindex="0">${trusted(svg)}</div>`,
    htmlList([...words.sentences, ...words.operations]),
    markup`<p><a href="violation.html">All steps of the legal orders</a> (violation.html, in the same directory)</p>`,
  ];
}

/** One bug can cause a hundred findings, which would push the votes and the diagram out of sight. */
const findingsShown = 5;

function shortSection(heading: string, sentences: readonly string[]): Content {
  const more = sentences.slice(findingsShown);
  return [
    listSection(heading, sentences.slice(0, findingsShown)),
    more.length > 0 && markup`<details><summary>${more.length} more</summary>${htmlList(more)}</details>`,
  ];
}

function foldedList(heading: string, sentences: readonly string[]): Content {
  return sentences.length > 0 && markup`<details><summary>${heading}</summary>${htmlList(sentences)}</details>`;
}

function listSection(heading: string, sentences: readonly string[]): Markup {
  return markup`<h2>${heading}</h2>${htmlList(sentences)}`;
}

/** The first row has the headings. */
function table([head = [], ...rows]: readonly (readonly Cell[])[]): Markup {
  return wideTable(
    head.map(String),
    rows.map((row) => htmlRow(row)),
  );
}

function systemTable(shown: SystemTable | null): Content {
  if (shown === null) return null;
  return [shown.rows.length > 1 && markup`<h2>${shown.heading}</h2>${table(shown.rows)}`, faint(shown.notes ?? [])];
}

function foldedTable(shown: SystemTable | null): Content {
  if (shown === null) return null;
  return markup`<details><summary>${shown.heading}</summary>${table(shown.rows)}${faint(shown.notes ?? [])}</details>`;
}

/** The plot also has the operations that did not succeed, so a note says how long they took. */
function operationsTable(judgement: Judgement, { operations: { tookMs, outcome } }: PageData): SystemTable {
  const longestMs = tookMs.reduce((most, ms, at) => (outcome[at] === 0 ? most : Math.max(most, ms)), -1);
  const others = longestMs < 0 ? '' : ` The longest of the others took ${longestMs.toFixed(1)} ms.`;
  return {
    heading: 'Operations',
    rows: [operationHeads, ...operationRows(judgement, (ms) => ms?.toFixed(1) ?? '')],
    notes: [`The latencies are those of the operations that succeeded.${others}`],
  };
}

function drawingSection({ heading, svg, notes }: SystemDrawing): Content {
  const picture = svg !== null && markup`<div class="scroll" tabindex="0">${trusted(svg)}</div>`;
  return [markup`<h2>${heading}</h2>`, picture, faint(notes)];
}

function faint(notes: readonly string[]): Content {
  return notes.map((note) => markup`<p class="faint">${note}</p>`);
}

function windowRows({ facts }: Judgement): readonly (readonly Cell[])[] {
  const seconds = (ms: number): string => (ms / 1000).toFixed(2);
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

/** A source without its types, and with each file that it imports in place of the first import. All files share one scope. */
function unbundledScript(url: URL, included = new Set<string>()): string {
  if (included.has(url.href)) return '';
  included.add(url.href);
  return module
    .stripTypeScriptTypes(readFileSync(url, 'utf8'))
    .replaceAll(/^import \{.*\} from '(.*)';$/gm, (_, path: string) => unbundledScript(new URL(path, url), included));
}
