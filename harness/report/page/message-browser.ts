/// <reference lib="dom" />
import type { PageMessages, PageRow } from '../messages/page-messages.ts';

// The script that draws the messages in a run's page. It imports nothing, because the page is one file.

/** `folded`: the heartbeats that a row of its own stands for. */
type Entry = Readonly<{ row: PageRow; folded: number }>;

const { lanes: nodes, rows, openAtMs } = JSON.parse(part('message-data').textContent ?? '{}') as PageMessages;
const view = part('msg-view');
const filter = part('msg-text') as HTMLInputElement;
const choice = part('msg-lane') as HTMLSelectElement;
const boxes = new Map(
  ['heartbeat', 'routine', 'disk', 'log'].map((kind) => [kind, part(`msg-${kind}`) as HTMLInputElement]),
);
const listedMax = 400;
const rowHeight = 20;
const timeWidth = 72;
const nodeWidth = 64;
const clientWidth = 30;

let entries: readonly Entry[] = [];
let first = 0;
let anchorMs = openAtMs;

for (const node of nodes) choice.add(new Option(node));
for (const input of [filter, choice, ...boxes.values()]) input.addEventListener('input', choose);
part('msg-earlier').addEventListener('click', () => listAround(first));
part('msg-later').addEventListener('click', () => listAround(first + listedMax));
part('msg-open').addEventListener('click', () => goTo(openAtMs));
choose();

/** A search also finds what is folded. Faults always stay, because they explain the rest. */
function choose(): void {
  const wanted = filter.value.toLowerCase();
  const isFound = (row: PageRow): boolean =>
    `${row.text}\n${row.fate ?? ''}\n${bodyOf(row)}`.toLowerCase().includes(wanted);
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
  part('msg-count').textContent = `${count} of ${rows.length} rows`;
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

/** Lists the entries around one, and scrolls to it. Only clients that occur in them get a lane. */
function listAround(at: number): void {
  first = Math.max(0, Math.min(at - listedMax / 2, entries.length - listedMax));
  const listed = entries.slice(first, first + listedMax);
  const others = new Set(
    listed.flatMap(({ row: { lane, to } }) => [lane ?? [], to ?? []].flat()).filter((lane) => !nodes.includes(lane)),
  );
  const clients = [...others].sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  const nodesFrom = timeWidth + clients.length * clientWidth;
  const places = new Map([
    ...clients.map((lane, place) => [lane, timeWidth + (place + 0.5) * clientWidth] as const),
    ...nodes.map((lane, place) => [lane, nodesFrom + (place + 0.5) * nodeWidth] as const),
  ]);
  const width = nodesFrom + nodes.length * nodeWidth;
  const names = [...places].map(([lane, x]) => {
    const name = shape('text', '', { x, y: 16 });
    name.textContent = lane.replace('client ', 'c').replace(/^controller$/, 'ctl');
    return name;
  });
  part('msg-head').setAttribute('width', String(width));
  part('msg-head').replaceChildren(...names);
  part('msg-rows').replaceChildren(...listed.map((entry) => textRow(entry, width)));
  draw(listed, places, width);
  part('msg-earlier').hidden = first === 0;
  part('msg-later').hidden = first + listedMax >= entries.length;
  view.scrollTop = (at - first + 4) * rowHeight - view.clientHeight * 0.8;
}

function draw(listed: readonly Entry[], places: ReadonlyMap<string, number>, width: number): void {
  const height = listed.length * rowHeight;
  // An end lies between the rows that come before and after it.
  const yAt = (timeMs: number, from: number): number => {
    const next = listed.findIndex(({ row }, place) => place > from && row.atMs >= timeMs);
    return next < 0 ? (first + listedMax < entries.length ? height + 200 : height - 2) : next * rowHeight + 4;
  };
  const shapes = listed.flatMap(({ row, folded }, place): readonly Element[] => {
    const x = places.get(row.lane ?? '');
    const y = (place + 0.5) * rowHeight;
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
    const isLost = row.endMs === null || /closed|refused/.test(row.fate ?? '');
    const head = shape('path', style, { d: isLost ? 'M-4-4L4 4M-4 4L4-4' : 'M0 0L-7-3V3Z' });
    head.setAttribute(
      'transform',
      `translate(${endX} ${endY}) rotate(${(Math.atan2(endY - y, endX - x) * 180) / Math.PI})`,
    );
    return [shape('line', style, { x1: x, y1: y, x2: endX, y2: endY }), head];
  });
  const lines = part('msg-lines');
  for (const [name, value] of Object.entries({ width, height })) lines.setAttribute(name, String(value));
  lines.replaceChildren(
    ...[...places.values()].map((x) => shape('line', 'lane', { x1: x, y1: 0, x2: x, y2: height })),
    ...shapes,
  );
}

function textRow({ row, folded }: Entry, width: number): HTMLElement {
  const line = document.createElement('div');
  const time = line.appendChild(document.createElement('span'));
  [time.textContent, time.style.width] = [(row.atMs / 1000).toFixed(4), `${width}px`];
  line.className = `msg-row ${folded > 0 ? 'msg-folded' : styleOf(row)}`;
  if (folded > 0) line.append(`${folded} heartbeat${folded === 1 ? '' : 's'}`);
  else {
    line.append(`${placeOf(row)}  `);
    if (row.endMs !== undefined) line.appendChild(document.createElement('i')).textContent = `${delayOf(row)}  `;
    line.append(row.text);
  }
  line.tabIndex = 0;
  for (const event of ['click', 'focus']) line.addEventListener(event, () => show(row, line));
  return line;
}

function show(row: PageRow, line: HTMLElement): void {
  const { atMs, text, body, isBinary, size = 0 } = row;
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
  ];
  part('msg-detail').textContent =
    `${facts.filter(Boolean).join(', ')}\n\n${body === undefined ? text : isBinary ? hexDump(bytes) : bytes}${cut}`;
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
  const element = document.createElementNS(part('msg-lines').namespaceURI, name);
  for (const [key, value] of Object.entries({ ...attributes, class: style })) element.setAttribute(key, String(value));
  return element;
}

function part(id: string): HTMLElement {
  const found = document.getElementById(id);
  if (found === null) throw new Error(`the page has no element ${id}`);
  return found;
}
