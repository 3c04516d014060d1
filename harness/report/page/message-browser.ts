/// <reference lib="dom" />

import type { PageMessages, PageRow } from '../messages/page-messages.ts';
import { bindToAddress } from './page-address.ts';
import { element } from './page-element.ts';

// The script that draws the messages in a run's page.

/** `folded`: the heartbeats that a row of its own stands for. */
type Entry = Readonly<{ row: PageRow; folded: number }>;

const { lanes: nodes, rows, openAtMs } = JSON.parse(element('message-data').textContent ?? '{}') as PageMessages;
const view = element('msg-view');
const filter = element('msg-text') as HTMLInputElement;
const choice = element('msg-lane') as HTMLSelectElement;
const boxes = new Map(
  ['heartbeat', 'routine', 'disk', 'log'].map((kind) => [kind, element(`msg-${kind}`) as HTMLInputElement]),
);
const listedMax = 400;
const timeWidth = 66;
const clientWidth = 34;
/** More clients share a lane. */
const clientLanesMax = 5;
const letterWidth = 8;
/** With this limit, the text has more than half of a laptop's screen. */
const nodesWidthMax = 380;
const nodeWidth = Math.min(
  nodesWidthMax / nodes.length,
  Math.max(44, ...nodes.map(({ length }) => letterWidth * (length + 1))),
);
/** From the top of a row to the middle of its first line. */
const lineMiddle = 10;

let entries: readonly Entry[] = [];
let first = 0;
let anchorMs = openAtMs;
let redraw = (): void => undefined;

for (const lane of [...nodes, ...clientsIn(rows)]) choice.add(new Option(lane));
for (const input of [filter, choice]) bindToAddress(input);
for (const input of [filter, choice, ...boxes.values()]) input.addEventListener('input', choose);
element('msg-earlier').addEventListener('click', () => listAround(first));
element('msg-later').addEventListener('click', () => listAround(first + listedMax));
element('msg-open').addEventListener('click', () => goTo(openAtMs));
choose();
// Rows wrap, so the arrows move when the width changes.
new ResizeObserver(() => redraw()).observe(element('msg-rows'));

/** A search also finds what is folded. Faults always stay, because they explain the rest. */
function choose(): void {
  const wanted = filter.value.toLowerCase();
  const isFound = (row: PageRow): boolean =>
    `${row.text}\n${row.fate ?? ''}\n${row.fields ?? ''}\n${bodyOf(row)}`.toLowerCase().includes(wanted);
  const isOfNode = ({ lane, to }: PageRow): boolean =>
    choice.value === '' || lane === choice.value || to === choice.value;
  const chosen: Entry[] = [];
  let count = 0;
  for (const row of rows) {
    const isOn = boxes.get(row.kind)?.checked ?? true;
    const last = chosen.at(-1);
    if (isOfNode(row) && (wanted === '' ? isOn : isFound(row))) count += Math.sign(chosen.push({ row, folded: 0 }));
    else if (row.kind === 'fault') chosen.push({ row, folded: 0 });
    else if (row.kind !== 'heartbeat' || wanted !== '' || !isOfNode(row)) continue;
    else if (last !== undefined && last.folded > 0) chosen[chosen.length - 1] = { ...last, folded: last.folded + 1 };
    else chosen.push({ row, folded: 1 });
  }
  entries = chosen;
  element('msg-count').textContent = `${count} of ${rows.length} rows`;
  goTo(anchorMs);
}

function goTo(atMs: number): void {
  anchorMs = atMs;
  listAround(
    Math.max(
      0,
      entries.findLastIndex(({ row }) => row.atMs <= atMs),
    ),
  );
}

/** Lists the entries around one, and scrolls to it. */
function listAround(at: number): void {
  first = Math.max(0, Math.min(at - listedMax / 2, entries.length - listedMax));
  const listed = entries.slice(first, first + listedMax);
  const lanes = lanesOf(listed.map(({ row }) => row));
  const places = new Map<string, number>();
  let width = timeWidth;
  const names = lanes.map(({ name, members, laneWidth }, place) => {
    const x = width + laneWidth / 2;
    width += laneWidth;
    for (const member of members) places.set(member, x);
    // The names of narrow lanes alternate between two lines.
    const isNarrow = laneWidth < letterWidth * name.length;
    const letters = Math.max(3, Math.floor((2 * laneWidth) / letterWidth));
    const label = shape('text', '', { x, y: isNarrow ? 10 + 11 * (place % 2) : 16 });
    label.textContent = name.length > letters ? `…${name.slice(1 - letters)}` : name;
    label.appendChild(shape('title', '', {})).textContent = members.join(', ');
    return label;
  });
  const lines = listed.map((entry) => textRow(entry, width));
  element('msg-head').replaceChildren(...names);
  element('msg-rows').replaceChildren(...lines);
  element('msg-earlier').hidden = first === 0;
  element('msg-later').hidden = first + listedMax >= entries.length;
  redraw = () => draw(listed, { places, width, tops: lines.map(({ offsetTop }) => offsetTop) });
  redraw();
  view.scrollTop = (lines[at - first]?.offsetTop ?? 0) + 80 - view.clientHeight * 0.8;
}

type Lane = Readonly<{ name: string; members: readonly string[]; laneWidth: number }>;

/** Of many clients, only those of the violation get a lane of their own. Each row names its client. */
function lanesOf(listed: readonly PageRow[]): readonly Lane[] {
  const clients = clientsIn(listed);
  const blamed = clientsIn(listed.filter(({ isBlamed }) => isBlamed));
  const own = clients.length <= clientLanesMax ? clients : blamed.slice(0, clientLanesMax - 1);
  const others = clients.filter((client) => !own.includes(client));
  const shortName = (client: string): string => client.replace('client ', 'c').replace(/^controller$/, 'ctl');
  return [
    ...(others.length === 0 ? [] : [{ name: 'clients', members: others, laneWidth: 52 }]),
    ...own.map((client) => ({ name: shortName(client), members: [client], laneWidth: clientWidth })),
    ...nodes.map((name) => ({ name, members: [name], laneWidth: nodeWidth })),
  ];
}

function clientsIn(some: readonly PageRow[]): readonly string[] {
  const lanes = new Set(some.flatMap(({ lane, to }) => [lane ?? [], to ?? []].flat()));
  return [...lanes]
    .filter((lane) => !nodes.includes(lane))
    .sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));
}

/** `places`: the middle of each lane. `tops`: the top of each row. */
type Layout = Readonly<{ places: ReadonlyMap<string, number>; width: number; tops: readonly number[] }>;

function draw(listed: readonly Entry[], { places, width, tops }: Layout): void {
  const height = element('msg-rows').offsetHeight;
  // An end lies between the rows that come before and after it.
  const yAt = (timeMs: number, from: number): number => {
    const next = listed.findIndex(({ row }, place) => place > from && row.atMs >= timeMs);
    return next < 0 ? (first + listedMax < entries.length ? height + 200 : height - 2) : (tops[next] ?? 0) + 4;
  };
  const shapes = listed.flatMap(({ row, folded }, place): readonly Element[] => {
    const x = places.get(row.lane ?? '');
    const y = (tops[place] ?? 0) + lineMiddle;
    const style = styleOf(row);
    if (folded > 0) return [];
    if (x === undefined) return [shape('line', style, { x1: timeWidth, y1: y, x2: width - 6, y2: y })];
    const endY = typeof row.endMs === 'number' ? yAt(row.endMs, place) : y + 6;
    const toX = places.get(row.to ?? '');
    if (toX === undefined || toX === x)
      return [
        row.endMs === undefined
          ? shape('circle', style, { cx: x, cy: y, r: 3 })
          : shape('rect', style, { x: x - 2, y: y - 3, width: 4, height: endY - y + 3 }),
      ];
    const endX = row.endMs === null ? (x + 2 * toX) / 3 : toX;
    const isLost = row.endMs === null || row.isLost === true;
    const head = shape('path', style, { d: isLost ? 'M-4-4L4 4M-4 4L4-4' : 'M0 0L-7-3V3Z' });
    head.setAttribute(
      'transform',
      `translate(${endX} ${endY}) rotate(${(Math.atan2(endY - y, endX - x) * 180) / Math.PI})`,
    );
    return [shape('line', style, { x1: x, y1: y, x2: endX, y2: endY }), head];
  });
  const lines = element('msg-lines');
  for (const [name, value] of Object.entries({ width, height })) lines.setAttribute(name, String(value));
  lines.replaceChildren(
    ...[...new Set(places.values())].map((x) => shape('line', 'lane', { x1: x, y1: 0, x2: x, y2: height })),
    ...shapes,
  );
}

function textRow({ row, folded }: Entry, width: number): HTMLElement {
  const line = document.createElement('div');
  const time = line.appendChild(document.createElement('span'));
  [time.textContent, time.style.width] = [(row.atMs / 1000).toFixed(4), `${width}px`];
  line.className = `msg-row ${folded > 0 ? 'msg-folded' : styleOf(row)}`;
  const text = line.appendChild(document.createElement('span'));
  if (folded > 0) text.append(`${folded} heartbeat${folded === 1 ? '' : 's'}`);
  else {
    text.append(`${placeOf(row)}  `);
    if (row.endMs !== undefined) text.appendChild(document.createElement('i')).textContent = `${delayOf(row)}  `;
    text.append(row.text);
  }
  line.tabIndex = 0;
  for (const event of ['click', 'focus']) line.addEventListener(event, () => show(row, line));
  return line;
}

function show(row: PageRow, line: HTMLElement): void {
  const { atMs, text, body, isBinary, size = 0, format, fields = text } = row;
  anchorMs = atMs;
  view.querySelector('[aria-current]')?.removeAttribute('aria-current');
  line.setAttribute('aria-current', 'true');
  const bytes = bodyOf(row);
  const cut = size > new TextEncoder().encode(bytes).length ? '\n… packets.pcapng has the rest.' : '';
  const facts = [
    `${(atMs / 1000).toFixed(6)} s`,
    placeOf(row),
    delayOf(row),
    body === undefined ? '' : `${size} bytes`,
    format,
  ];
  const decoded = format === undefined ? '' : `\n${fields}`;
  element('msg-detail').textContent =
    `${facts.filter(Boolean).join(', ')}${decoded}\n\n${body === undefined ? text : isBinary ? hexDump(bytes) : bytes}${cut}`;
}

function hexDump(bytes: string): string {
  const lineOf = (sixteen: string): string =>
    `${Array.from(sixteen, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'))
      .join(' ')
      .padEnd(48)} ${sixteen.replaceAll(/[^ -~]/g, '.')}`;
  return (bytes.match(/.{1,16}/gs) ?? []).map(lineOf).join('\n');
}

function bodyOf({ body = '', isBinary }: PageRow): string {
  return isBinary ? atob(body) : body;
}

function placeOf({ lane, to }: PageRow): string {
  return to === undefined ? (lane ?? '') : `${lane} → ${to}`;
}

function delayOf({ atMs, endMs, fate }: PageRow): string {
  return [typeof endMs === 'number' ? `${(endMs - atMs).toFixed(1)} ms` : '', fate].filter(Boolean).join(', ');
}

function styleOf({ kind, fate, isBlamed }: PageRow): string {
  return `msg-${kind}${fate === undefined ? '' : ' msg-trouble'}${isBlamed ? ' msg-blamed' : ''}`;
}

function shape(name: string, style: string, attributes: Readonly<Record<string, number | string>>): Element {
  const made = document.createElementNS(element('msg-lines').namespaceURI, name);
  for (const [key, value] of Object.entries({ ...attributes, class: style })) made.setAttribute(key, String(value));
  return made;
}
