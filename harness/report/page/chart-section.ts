import { type Markup, markup, wideTable } from '#foundation';
import type { RunCosts } from '#interfaces';
import { costPlots } from './cost-plots.ts';
import { overviewSvg } from './overview-svg.ts';
import type { PageData } from './page-data.ts';
import type { PageLogs } from './page-logs.ts';
import { operationListHeads } from './run-brief.ts';

/** The plot of a run, its operations and its logs. Paper and a browser without scripts get a drawing of the whole run. */
export function chartSection(data: PageData, logs: PageLogs | null, costs: RunCosts | null): Markup {
  const choice = (id: string, name: string): Markup =>
    markup`<label>${name} <select id="${id}"><option value="-1">all</option></select></label>`;
  const plots = markup`${costPlots(costs, data)}`;
  return markup`<h2 id="plot">The run over time</h2>
${legend(data)}
<div id="static">${overviewSvg(data)}</div>
<div id="interactive" hidden>
<div class="screen-only">
<div id="frame"><canvas id="chart" tabindex="0" role="img" aria-label="Latency of each operation, operations over time, and faults of each node. The list below has the same operations."></canvas><div id="tip" hidden></div></div>
<div class="tools"><button id="closer" type="button">Zoom in</button><button id="farther" type="button">Zoom out</button><button id="earlier" type="button">Earlier</button><button id="later" type="button">Later</button><button id="all" type="button">Whole run</button>${data.failure !== null && markup`<button id="blamed" type="button">The failure</button>`}</div>
<div class="tools">${choice('f', 'Operation')}${choice('node', 'Node')}${choice('outcome', 'Outcome')}
<label>Process <input id="process" inputmode="numeric"></label><label>Key or value <input id="text" type="search"></label></div>
<p class="faint">Each point is an operation: when it began, and how long it took. Drag to zoom; with the keyboard: arrows, + and -, 0 for the whole run. The address of the page keeps the zoom and the filters.</p>
${plots.text !== '' && markup`<details id="costs"><summary>Resources that the nodes used</summary>${plots}</details>`}
</div>
<h2 id="operations">Operations in view</h2>
<p class="faint"><span id="count" aria-live="polite"></span>. <span class="paper-only">Only the nearest are printed.</span> Long values are cut; history.jsonl has them.</p>
<div id="list" tabindex="0">${wideTable(operationListHeads, [])}</div>
${logs !== null && logSection(logs)}
</div>`;
}

/** It names only the marks that this plot has. */
function legend({ operations, windows, lanes, crashes, failure, laneNames, nodes }: PageData): Markup {
  const marks = [
    ['ok', 'ok', true],
    ['fail', 'fail: it had no effect', true],
    ['info', 'unknown: it may have had an effect', true],
    ['blamed', 'shows the failure', operations.isBlamed.includes(1)],
    ['band', 'time of a scheduled fault', windows.length > 0],
    ['lane', 'fault on this node', lanes.some(({ node }) => node < nodes.length)],
    ['leader', 'leader', laneNames.length > nodes.length],
    ['crash', 'crash of a node', crashes.length > 0],
    ['moment', 'time of the failure', failure !== null],
  ] as const;
  const items = marks.map(([mark, text, isShown]) => isShown && markup`<li class="key-${mark}">${text}</li>`);
  return markup`<ul id="legend" aria-label="Legend">${items}</ul>`;
}

function logSection({ notes, openAtMs }: PageLogs): Markup {
  return markup`<h2 id="logs">Logs of the nodes</h2>
<div class="tools"><label>Node <select id="log-node"><option value="-1">all</option></select></label><label>Text <input id="log-text" type="search" placeholder="leader|error"></label>${openAtMs !== null && markup`<button id="log-open" type="button">Go to the failure</button>`}<span id="log-count" class="faint" aria-live="polite"></span></div>
<div id="log" tabindex="0"><button id="log-earlier" type="button">Earlier lines</button><table><thead><tr><th>Second</th><th>Node</th><th>Line</th><th>Text</th></tr></thead><tbody id="log-rows"></tbody></table><button id="log-later" type="button">Later lines</button></div>
<p class="faint">Bold rows are from Ballotproof, and not from a node. <span class="paper-only">Only the nearest lines are printed.</span><span class="screen-only">The ticks in the plot are the matching lines; click the plot to go to a time.</span> ${notes.join(' ')}</p>`;
}
