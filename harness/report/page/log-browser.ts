/// <reference lib="dom" />

import { bindToAddress, zoomInAddress } from './page-address.ts';
import { element } from './page-element.ts';
import type { LogRow, PageLogs } from './page-logs.ts';

// The script that lists the logs of the nodes in a run's page. It gets the event
// `chart-time` from the script of the chart, and sends `log-rows` to it.

type Entry = Readonly<{ atMs: number | null; kind: string; node: string; line: string; text: string }>;

const { nodes, rows, events, openAtMs } = JSON.parse(element('log-data').textContent ?? '{}') as PageLogs;
const frame = element('log');
const filter = element('log-text') as HTMLInputElement;
const choice = element('log-node') as HTMLSelectElement;
const listedMax = 400;
/** So many rows before and after the one at which the list opens are printed. */
const printed = { before: 20, after: 8 };

let entries: readonly Entry[] = [];
let first = 0;
const zoom = zoomInAddress();
let anchorMs = zoom === null ? openAtMs : timeIn(zoom);

for (const [place, node] of nodes.entries()) choice.add(new Option(node, String(place)));
for (const input of [filter, choice]) {
  bindToAddress(input);
  input.addEventListener('input', choose);
}
element('log-earlier').addEventListener('click', () => listAround(first));
element('log-later').addEventListener('click', () => listAround(first + listedMax));
document.getElementById('log-open')?.addEventListener('click', () => goTo(openAtMs));
document.addEventListener('chart-time', (event) => {
  goTo(timeIn((event as CustomEvent<{ fromMs: number; toMs: number }>).detail));
});
choose();

/** The failure if the chart shows it, and else the middle of the chart. */
function timeIn({ fromMs, toMs }: Readonly<{ fromMs: number; toMs: number }>): number {
  return openAtMs !== null && fromMs <= openAtMs && openAtMs <= toMs ? openAtMs : (fromMs + toMs) / 2;
}

/** Keeps the lines that match the filters. Events and gaps stay, because they explain the lines. */
function choose(): void {
  const node = Number(choice.value);
  const words = filter.value
    .toLowerCase()
    .split('|')
    .map((word) => word.trim())
    .filter((word) => word !== '');
  const matches = (text: string): boolean =>
    words.length === 0 || words.some((word) => text.toLowerCase().includes(word));
  const chosen = rows.filter(([, place, line, text]) => (node < 0 || place === node) && (line === 0 || matches(text)));
  entries = [...chosen.map(entryOf), ...events.map((event) => ({ ...event, node: '', line: '' }))].sort(
    (one, other) => (one.atMs ?? Number.MAX_VALUE) - (other.atMs ?? Number.MAX_VALUE),
  );
  const lines = chosen.filter(isLine);
  element('log-count').textContent = `${lines.length} of ${rows.filter(isLine).length} lines match`;
  document.dispatchEvent(new CustomEvent('log-rows', { detail: lines }));
  goTo(anchorMs);
}

function isLine([, , line]: LogRow): boolean {
  return line > 0;
}

function entryOf([atMs, place, line, text]: LogRow): Entry {
  return {
    atMs,
    kind: line === 0 ? 'gap' : 'line',
    node: nodes[place] ?? '',
    line: line === 0 ? '' : String(line),
    text,
  };
}

function goTo(atMs: number | null): void {
  anchorMs = atMs;
  const at = atMs === null ? 0 : entries.findIndex((entry) => entry.atMs === null || entry.atMs >= atMs);
  listAround(at < 0 ? entries.length - 1 : at);
}

/** Lists the entries around one, and scrolls to it. The lines before it get more room, because a cause comes first. */
function listAround(at: number): void {
  first = Math.max(0, Math.min(at - listedMax / 2, entries.length - listedMax));
  const listed = entries.slice(first, first + listedMax).map(tableRow);
  for (const [place, one] of listed.entries())
    one.classList.toggle('screen-only', first + place < at - printed.before || first + place > at + printed.after);
  element('log-rows').replaceChildren(...listed);
  element('log-earlier').hidden = first === 0;
  element('log-later').hidden = first + listedMax >= entries.length;
  const row = listed[at - first];
  if (row !== undefined)
    frame.scrollTop += row.getBoundingClientRect().top - frame.getBoundingClientRect().top - frame.clientHeight * 0.7;
}

function tableRow({ atMs, kind, node, line, text }: Entry): HTMLElement {
  const row = document.createElement('tr');
  row.className = `log-${kind}`;
  for (const cell of [atMs === null ? 'no time' : (atMs / 1000).toFixed(3), node, line, text])
    row.appendChild(document.createElement('td')).textContent = cell;
  return row;
}
