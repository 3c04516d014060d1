/// <reference lib="dom" />
import { laneLabels, type Scale, windowLabels } from './bar-labels.ts';
import { listOperations } from './operation-list.ts';
import { bindToAddress, followAddress, putInAddress, zoomInAddress } from './page-address.ts';
import { element } from './page-element.ts';
import type { LogRow } from './page-logs.ts';
import { data, keyOf, outcomeNames, startOf } from './shown-data.ts';

// The script of a run's page. It draws the operations, and lets users zoom, filter and inspect them. The page is one file, so it includes
// what this one imports.

const { operations, functions, nodes, windows, lanes, laneNames, crashes, failure } = data;
const endMs = Math.max(1, data.endMs);
const canvas = element('chart') as HTMLCanvasElement;
const pen = canvas.getContext('2d') as CanvasRenderingContext2D;
const tip = element('tip');

const leftPx = 68;
const topPx = 22;
const latencyPx = 240;
const countPx = 70;
const gapPx = 24;
const lanePx = 18;
const heightPx = topPx + latencyPx + gapPx + countPx + gapPx + laneNames.length * lanePx + gapPx;
const nearPx = 10;

let fromMs = 0;
let toMs = endMs;
let shown: readonly number[] = [];
let logRows: readonly LogRow[] = [];
let hovered = -1;
let dragFromPx: number | null = null;
let isDrawn = true;
let isListed = false;
const colours = new Map<string, string>();

const slowestMs = operations.tookMs.reduce((most, ms) => Math.max(most, ms), 10);
const decades = Math.ceil(Math.log10(slowestMs)) + 1;

for (const [id, names] of Object.entries({ f: functions, node: nodes, outcome: outcomeNames }))
  element(id).append(...names.map((name, place) => new Option(name, String(place))));
for (const id of ['f', 'node', 'outcome', 'process', 'text']) {
  bindToAddress(element(id) as HTMLInputElement);
  element(id).addEventListener('input', choose);
}
for (const [id, act] of Object.entries({
  closer: () => zoom(0.5),
  farther: () => zoom(2),
  earlier: () => move(-0.5),
  later: () => move(0.5),
  all: () => show(0, endMs),
  blamed: () => show(failure?.fromMs ?? 0, failure?.toMs ?? endMs),
}))
  document.getElementById(id)?.addEventListener('click', act);
element('copy').addEventListener(
  'click',
  () => void navigator.clipboard?.writeText(element('command').textContent ?? ''),
);
canvas.addEventListener('keydown', onKey);
canvas.addEventListener('wheel', onWheel, { passive: false });
canvas.addEventListener('pointerdown', (event) => {
  dragFromPx = event.offsetX;
  canvas.setPointerCapture(event.pointerId);
});
canvas.addEventListener('pointermove', onPointer);
canvas.addEventListener('pointerup', onRelease);
canvas.addEventListener('pointerleave', () => hover(-1));
canvas.addEventListener('dblclick', () => show(0, endMs));
document.addEventListener('log-rows', (event) => {
  logRows = (event as CustomEvent<readonly LogRow[]>).detail;
  redraw();
});
window.addEventListener('resize', redraw);
window.matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
  colours.clear();
  redraw();
});
element('interactive').hidden = false;
element('static').classList.add('paper-only');
choose();
followAddress();
const opening = zoomInAddress() ?? failure;
if (opening !== null) setView(Math.max(0, opening.fromMs), Math.min(endMs, opening.toMs));

/** Keeps the operations that match all filters. */
function choose(): void {
  const chosen = (id: string): number => Number((element(id) as HTMLSelectElement).value);
  const f = chosen('f');
  const node = chosen('node');
  const outcome = chosen('outcome');
  const process = (element('process') as HTMLInputElement).value.trim();
  const words = (element('text') as HTMLInputElement).value.trim().toLowerCase();
  const fits: number[] = [];
  for (let at = 0; at < operations.startMs.length; at += 1) {
    if (f >= 0 && operations.f[at] !== f) continue;
    if (node >= 0 && operations.node[at] !== node) continue;
    if (outcome >= 0 && operations.outcome[at] !== outcome) continue;
    if (process !== '' && operations.process[at] !== Number(process)) continue;
    if (
      words !== '' &&
      !keyOf(at).toLowerCase().startsWith(words) &&
      !operations.text[at]?.toLowerCase().includes(words)
    )
      continue;
    fits.push(at);
  }
  shown = fits;
  isListed = false;
  hovered = -1;
  redraw();
}

function show(from: number, to: number): void {
  setView(from, to);
  putInAddress('ms', `${Number(fromMs.toFixed(3))}-${Number(toMs.toFixed(3))}`);
  moveLogs(fromMs, toMs);
}

function setView(from: number, to: number): void {
  const span = Math.min(endMs, Math.max(1, to - from));
  fromMs = Math.min(Math.max(0, from), endMs - span);
  toMs = fromMs + span;
  isListed = false;
  redraw();
}

function moveLogs(from: number, to: number): void {
  document.dispatchEvent(new CustomEvent('chart-time', { detail: { fromMs: from, toMs: to } }));
}

function zoom(factor: number, aroundMs = (fromMs + toMs) / 2): void {
  show(aroundMs - (aroundMs - fromMs) * factor, aroundMs + (toMs - aroundMs) * factor);
}

function move(share: number): void {
  const byMs = (toMs - fromMs) * share;
  show(fromMs + byMs, toMs + byMs);
}

function onKey(event: KeyboardEvent): void {
  const acts: Record<string, () => void> = {
    ArrowLeft: () => move(-0.25),
    ArrowRight: () => move(0.25),
    '+': () => zoom(0.5),
    '=': () => zoom(0.5),
    '-': () => zoom(2),
    '0': () => show(0, endMs),
    Escape: () => show(0, endMs),
  };
  const act = acts[event.key];
  if (act === undefined || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  act();
}

/** Without a modifier the wheel scrolls the page. */
function onWheel(event: WheelEvent): void {
  if (!event.ctrlKey && !event.metaKey && !event.shiftKey) return;
  event.preventDefault();
  zoom(event.deltaY > 0 || event.deltaX > 0 ? 1.3 : 0.77, timeAt(event.offsetX));
}

function onPointer(event: PointerEvent): void {
  if (dragFromPx !== null && Math.abs(event.offsetX - dragFromPx) > 3) {
    draw();
    pen.fillStyle = colour('--band');
    pen.fillRect(Math.min(dragFromPx, event.offsetX), topPx, Math.abs(event.offsetX - dragFromPx), heightPx - topPx);
    return;
  }
  hover(nearest(event.offsetX, event.offsetY), event);
}

function onRelease(event: PointerEvent): void {
  const startedPx = dragFromPx;
  dragFromPx = null;
  if (startedPx === null) return;
  const one = timeAt(startedPx);
  const other = timeAt(event.offsetX);
  if (Math.abs(event.offsetX - startedPx) <= 3) moveLogs(one, one);
  else show(Math.min(one, other), Math.max(one, other));
}

function hover(at: number, event?: PointerEvent): void {
  const what = event === undefined ? '' : at >= 0 ? describe(at) : faultAt(event.offsetX, event.offsetY);
  tip.hidden = what === '';
  tip.textContent = what;
  if (event !== undefined && what !== '') {
    tip.style.left = `${Math.min(event.offsetX + 12, canvas.clientWidth - tip.offsetWidth - 4)}px`;
    tip.style.top = `${event.offsetY + 14}px`;
  }
  if (at === hovered) return;
  hovered = at;
  redraw();
}

function nearest(px: number, py: number): number {
  let found = -1;
  let closest = nearPx ** 2;
  for (const at of shown.filter(isInView)) {
    const apart = (xOf(startOf(at)) - px) ** 2 + (yOf(at) - py) ** 2;
    if (apart < closest) [found, closest] = [at, apart];
  }
  return found;
}

function faultAt(px: number, py: number): string {
  const ms = timeAt(px);
  const node = Math.floor((py - lanesTop()) / lanePx);
  const crash = crashes.find((one) => one.node === node && Math.abs(xOf(one.atMs) - px) < nearPx);
  if (crash !== undefined) return `${(crash.atMs / 1000).toFixed(2)} s: ${nodes[node] ?? ''} ${crash.text}`;
  const lane = lanes.find((one) => one.node === node && one.startMs <= ms && ms <= one.endMs);
  if (lane !== undefined) return `${laneNames[node] ?? ''}: ${lane.text}`;
  const window = windows.find((one) => one.startMs <= ms && ms <= one.endMs);
  return window === undefined || py > lanesTop() ? '' : `window ${window.number}: ${window.text} (${window.outcome})`;
}

function describe(at: number): string {
  const took = operations.tookMs[at] ?? -1;
  const where = nodes[operations.node[at] ?? -1] ?? '';
  const what = `${functions[operations.f[at] ?? -1] ?? ''} ${keyOf(at)} ${operations.text[at] ?? ''}`;
  const end = took < 0 ? 'never returned' : `${outcomeNames[operations.outcome[at] ?? 2] ?? ''} after ${took} ms`;
  return `${(startOf(at) / 1000).toFixed(3)} s, process ${operations.process[at]} at ${where}\n${what.trim()}\n${end}`;
}

/** Draws once for all changes before the next frame. */
function redraw(): void {
  if (!isDrawn) return;
  isDrawn = false;
  requestAnimationFrame(() => {
    isDrawn = true;
    draw();
    if (!isListed) listOperations(shown.filter(isInView), failure && isShownTime(failure.atMs) ? failure.atMs : null);
    isListed = true;
  });
}

function draw(): void {
  const ratio = window.devicePixelRatio || 1;
  const width = canvas.clientWidth;
  canvas.style.height = `${heightPx}px`;
  canvas.width = width * ratio;
  canvas.height = heightPx * ratio;
  pen.setTransform(ratio, 0, 0, ratio, 0, 0);
  pen.font = '12px system-ui, sans-serif';
  drawWindows();
  drawLatencies(width);
  drawCounts(width);
  drawLanes();
  drawLogTicks();
  drawFailure();
  drawTimes();
  for (const plot of document.querySelectorAll<SVGSVGElement>('.cost svg'))
    Object.assign(plot.viewBox.baseVal, { x: fromMs, width: toMs - fromMs });
}

function drawWindows(): void {
  for (const { startMs, endMs: untilMs } of windows) {
    const left = xOf(Math.max(startMs, fromMs));
    const right = xOf(Math.min(untilMs, toMs));
    if (right < left) continue;
    pen.fillStyle = colour('--band');
    pen.fillRect(left, topPx, Math.max(1, right - left), lanesTop() - topPx - 8);
  }
  pen.fillStyle = colour('--faint');
  pen.textAlign = 'left';
  for (const { text, leftPx: x } of windowLabels(windows, scale())) pen.fillText(text, x, topPx - 6);
}

function drawLatencies(width: number): void {
  pen.textAlign = 'right';
  for (let power = -1; power < decades; power += 1) {
    const y = yOfMs(10 ** power);
    pen.fillStyle = colour('--line');
    pen.fillRect(leftPx, y, width - leftPx, 1);
    pen.fillStyle = colour('--faint');
    pen.fillText(`${10 ** power} ms`, leftPx - 6, y + 4);
  }
  pen.fillText('latency of each operation', width - 4, topPx + latencyPx + 14);
  const ofOutcome = [colour('--ok'), colour('--fail'), colour('--info')];
  for (const at of shown.filter(isInView)) {
    const isBlamed = operations.isBlamed[at] === 1;
    pen.fillStyle = isBlamed ? colour('--bad') : (ofOutcome[operations.outcome[at] ?? 2] ?? '');
    const size = isBlamed || at === hovered ? 8 : 2.5;
    pen.fillRect(xOf(startOf(at)) - size / 2, yOf(at) - size / 2, size, size);
  }
}

function drawCounts(width: number): void {
  const columns = Math.max(1, Math.floor((width - leftPx) / 5));
  const counts = Array.from({ length: columns }, () => [0, 0, 0]);
  for (const at of shown) {
    const column = counts[Math.floor(((startOf(at) - fromMs) / (toMs - fromMs)) * columns)];
    const outcome = operations.outcome[at] ?? 2;
    if (column !== undefined) column[outcome] = (column[outcome] ?? 0) + 1;
  }
  const most = Math.max(1, ...counts.map(([ok = 0, fail = 0, info = 0]) => ok + fail + info));
  const bottom = topPx + latencyPx + gapPx + countPx;
  for (const [place, column] of counts.entries()) {
    let y = bottom;
    for (const [outcome, name] of ['--ok', '--fail', '--info'].entries()) {
      const height = ((column[outcome] ?? 0) / most) * countPx;
      y -= height;
      pen.fillStyle = colour(name);
      pen.fillRect(leftPx + place * 5, y, 4, height);
    }
  }
  pen.fillStyle = colour('--faint');
  pen.textAlign = 'right';
  pen.fillText(String(most), leftPx - 6, bottom - countPx + 10);
  pen.fillText('operations started', width - 4, bottom + 14);
}

function drawLanes(): void {
  pen.textAlign = 'right';
  for (const [place, node] of laneNames.entries()) {
    pen.fillStyle = colour('--ink');
    pen.fillText(node, leftPx - 6, lanesTop() + place * lanePx + 13);
  }
  pen.textAlign = 'left';
  for (const { node, startMs, endMs: untilMs, isGap } of lanes) {
    const left = xOf(Math.max(startMs, fromMs));
    const right = xOf(Math.min(untilMs, toMs));
    if (right < left) continue;
    const y = lanesTop() + node * lanePx;
    pen.fillStyle = colour(node < nodes.length ? '--lane' : isGap ? '--line' : '--leader');
    pen.fillRect(left, y + 2, Math.max(1, right - left - 1), lanePx - 4);
  }
  pen.fillStyle = colour('--ink');
  for (const place of laneNames.keys()) {
    const own = lanes.filter(({ node }) => node === place);
    for (const { text, leftPx: x } of laneLabels(own, place < nodes.length ? 'faults' : 'periods', scale()))
      pen.fillText(text, x, lanesTop() + place * lanePx + 13);
  }
}

/** A dashed line at the time of the failure, and a cross in the lane of each node that has crashed. */
function drawFailure(): void {
  pen.fillStyle = pen.strokeStyle = colour('--bad');
  if (failure !== null && isShownTime(failure.atMs))
    for (let y = topPx; y < heightPx - gapPx; y += 8) pen.fillRect(xOf(failure.atMs), y, 1, 4);
  pen.lineWidth = 3;
  for (const { node, atMs } of crashes.filter((one) => isShownTime(one.atMs)))
    pen.stroke(new Path2D(`M${xOf(atMs)} ${lanesTop() + (node + 0.5) * lanePx}m-6-6l12 12m0-12l-12 12`));
}

function scale(): Scale {
  return { fromMs, toMs, xOf, widthOf: (text) => pen.measureText(text).width };
}

/** A tick below a node's lane for each log line that matches the filter. */
function drawLogTicks(): void {
  pen.fillStyle = colour('--ink');
  for (const [atMs, node] of logRows) {
    if (atMs !== null && isShownTime(atMs)) pen.fillRect(xOf(atMs), lanesTop() + (node + 1) * lanePx - 3, 1, 4);
  }
}

function drawTimes(): void {
  pen.fillStyle = colour('--faint');
  pen.textAlign = 'center';
  const wanted = Math.max(2, Math.floor((canvas.clientWidth - leftPx) / 90));
  const roughMs = (toMs - fromMs) / wanted;
  const power = 10 ** Math.floor(Math.log10(roughMs));
  const stepMs = ([1, 2, 5, 10].find((factor) => factor * power >= roughMs) ?? 10) * power;
  const digits = stepMs >= 1000 ? 0 : stepMs >= 100 ? 1 : stepMs >= 10 ? 2 : 3;
  for (let ms = Math.ceil(fromMs / stepMs) * stepMs; ms <= toMs; ms += stepMs)
    pen.fillText(`${(ms / 1000).toFixed(digits)} s`, xOf(ms), heightPx - 8);
}

function xOf(ms: number): number {
  return leftPx + ((ms - fromMs) / (toMs - fromMs)) * (canvas.clientWidth - leftPx - 4);
}

function timeAt(px: number): number {
  return fromMs + ((px - leftPx) / (canvas.clientWidth - leftPx - 4)) * (toMs - fromMs);
}

/** An operation that never returned is drawn above all others. */
function yOf(at: number): number {
  const took = operations.tookMs[at] ?? -1;
  return took < 0 ? topPx + 4 : yOfMs(took);
}

function yOfMs(ms: number): number {
  return topPx + latencyPx * (1 - (Math.log10(Math.max(ms, 0.1)) + 1) / (decades + 0.1));
}

function lanesTop(): number {
  return topPx + latencyPx + gapPx + countPx + gapPx;
}

function isInView(at: number): boolean {
  return isShownTime(startOf(at));
}

function isShownTime(ms: number): boolean {
  return ms >= fromMs && ms <= toMs;
}

/** Resolves a CSS colour variable, because a canvas cannot use variables. */
function colour(name: string): string {
  const known = colours.get(name);
  if (known !== undefined) return known;
  tip.style.color = `var(${name})`;
  const computed = getComputedStyle(tip).color;
  tip.style.color = '';
  colours.set(name, computed);
  return computed;
}
