import { type Content, drawingStyle, type Markup, markup, svgDocument, trusted } from '#foundation';
import type { ExplainedOperation, LinearizabilityExplanation } from './explain-linearizability.ts';
import type { PartialOrder } from './partial-orders.ts';
import { shortened } from './shortened.ts';
import { type Box, stepColumns, type TimelineLayout, timelineLayout } from './timeline-layout.ts';

const rowPx = 66;
const boxPx = 34;
const topPx = 34;
const characterPx = 7.2;
const columnMinPx = 46;
const columnMaxPx = 170;
const openEndPx = 70;
/** The maximum length of the state shown beside a step. */
const stateLengthMax = 16;

/**
 * Draws the operations of an explanation over time as an SVG document, one row per process. Boxes show the operations,
 * numbered points show one of the longest legal orders, and the misfit is red.
 */
export function timelineSvg(
  explanation: LinearizabilityExplanation,
  order: PartialOrder | undefined = explanation.orders[0],
): string {
  const drawing = new Drawing(explanation);
  return drawing.svg([drawingStyle('timeline'), drawing.body(), order !== undefined && drawing.order(order)]);
}

/** The timeline for a page: each order is a separate group (`order-0`, `order-1`, …), and the page shows one at a time. */
export function timelineWithOrders(explanation: LinearizabilityExplanation): Markup {
  const drawing = new Drawing(explanation);
  const groups = explanation.orders.map(
    (order, number) => markup`<g class="order order-${number}">${drawing.order(order)}</g>`,
  );
  return trusted(drawing.svg([drawing.body(), groups]));
}

class Drawing {
  readonly #explanation: LinearizabilityExplanation;
  readonly #layout: TimelineLayout;
  readonly #columnPx: number;
  readonly #leftPx: number;
  readonly #endPx: number;
  readonly #widthPx: number;
  readonly #heightPx: number;

  constructor(explanation: LinearizabilityExplanation) {
    this.#explanation = explanation;
    this.#layout = timelineLayout(explanation);
    const { processes, boxes, moments } = this.#layout;
    this.#leftPx = 24 + characterPx * Math.max(8, ...processes.map((name) => name.length));
    const wanted = boxes.map((box) => {
      const columns = (box.to ?? moments.length) - box.from;
      return (this.#label(box).length * characterPx + 14) / Math.max(1, columns);
    });
    this.#columnPx = Math.min(columnMaxPx, Math.max(columnMinPx, ...wanted));
    this.#endPx = this.#leftPx + Math.max(0, moments.length - 1) * this.#columnPx;
    this.#widthPx = Math.ceil(this.#endPx + openEndPx + 20);
    this.#heightPx = topPx + processes.length * rowPx + 34;
  }

  svg(inside: Content): string {
    const title = `${this.#explanation.operations.length} operations that have no legal order`;
    const attributes = markup`class="timeline" role="img" aria-label="${title}"`;
    return svgDocument([this.#widthPx, this.#heightPx], attributes, [markup`<title>${title}</title>`, inside]);
  }

  /** Rows, times and boxes. */
  body(): Content {
    const { processes, boxes, moments } = this.#layout;
    const rows = processes.map((name, row) => {
      const y = this.#y(row);
      return markup`<line class="grid" x1="${this.#leftPx - 8}" y1="${y}" x2="${this.#widthPx - 8}" y2="${y}"/>
<text x="12" y="${y + 4}">${name}</text>`;
    });
    const ticks = moments.map((moment, column) => {
      const x = px(this.#x(column));
      const bottom = this.#heightPx - 26;
      const label =
        column % this.#tickEvery === 0
          ? markup`<text class="faint" x="${x}" y="${bottom + 16}" text-anchor="middle">${moment}</text>`
          : '';
      return markup`<line class="grid" x1="${x}" y1="${topPx - 12}" x2="${x}" y2="${bottom}" stroke-dasharray="1 5"/>${label}`;
    });
    return [ticks, rows, boxes.map((box) => this.#box(box, ''))];
  }

  /** One order: a line through its numbered points, the misfit in red. */
  order(order: PartialOrder): Content {
    const columns = stepColumns(order, this.#layout);
    const points = order.steps.flatMap(({ operation, before, after }, place) => {
      const box = this.#boxOf(operation);
      if (box === undefined) return [];
      const hover = `${place + 1}. ${this.#operation(operation)?.label ?? ''}\nbefore: ${before}\nafter: ${after}`;
      return [{ x: this.#x(columns[place] ?? 0), y: this.#y(box.row), number: place + 1, hover, after }];
    });
    const path = points.map(({ x, y }) => `${px(x)},${y}`).join(' ');
    const marks = points.map(
      ({ x, y, number, hover, after }) =>
        markup`<g><title>${hover}</title><circle class="step" cx="${px(x)}" cy="${y + boxPx / 2}" r="8"/>
<text class="number" x="${px(x)}" y="${y + boxPx / 2 + 4}" text-anchor="middle">${number}</text>
<text class="state" x="${px(x + 12)}" y="${y + boxPx / 2 + 14}">${shortened(after, stateLengthMax)}</text></g>`,
    );
    const line =
      points.length < 2 ? '' : markup`<polyline class="path" points="${path}" transform="translate(0 ${boxPx / 2})"/>`;
    return [this.#misfit(order), line, marks];
  }

  #misfit({ misfit, trials }: PartialOrder): Content {
    const box = this.#boxOf(misfit);
    if (box === undefined) return '';
    const last = trials.at(-1)?.state ?? '';
    const words = shortened(`fits nowhere: the state is ${last}`, 60);
    const y = this.#y(box.row) - boxPx / 2 - 5;
    const x = this.#x(box.from);
    const isNearTheEdge = x + words.length * characterPx > this.#widthPx - 8;
    const place = isNearTheEdge ? markup`x="${this.#widthPx - 12}" text-anchor="end"` : markup`x="${px(x)}"`;
    return markup`${this.#box(box, ' misfit')}<text class="bad" ${place} y="${y}">${words}</text>`;
  }

  #box(box: Box, more: string): Markup {
    const operation = this.#operation(box.operation);
    const x = this.#x(box.from);
    const y = this.#y(box.row) - boxPx / 2;
    const end = box.to === null ? this.#endPx + openEndPx : this.#x(box.to);
    const role = operation?.role === 'origin' ? ' origin' : '';
    const shape =
      box.to === null
        ? markup`<path class="box open${more}" d="M${px(end)} ${y}H${px(x)}V${y + boxPx}H${px(end)}"/><text class="faint" x="${px(end - 4)}" y="${y + 12}" text-anchor="end">outcome unknown →</text>`
        : markup`<rect class="box${role}${more}" x="${px(x)}" y="${y}" width="${px(end - x)}" height="${boxPx}" rx="4"/>`;
    const lengthMax = Math.max(3, Math.floor((end - x - 10) / characterPx));
    const text = markup`<text x="${px(x + 7)}" y="${y + 15}">${shortened(this.#label(box), lengthMax)}</text>`;
    return markup`<g class="operation operation-${box.operation}"><title>${operation ? hoverText(operation) : ''}</title>${shape}${text}</g>`;
  }

  #label(box: Box): string {
    return this.#operation(box.operation)?.label ?? '';
  }

  #operation(place: number): ExplainedOperation | undefined {
    return this.#explanation.operations[place];
  }

  #boxOf(operation: number): Box | undefined {
    return this.#layout.boxes.find((box) => box.operation === operation);
  }

  /** Only every n-th tick gets a label, so that labels do not overlap. */
  get #tickEvery(): number {
    const longest = Math.max(1, ...this.#layout.moments.map((moment) => moment.length));
    return Math.max(1, Math.ceil((longest * 6.5 + 8) / this.#columnPx));
  }

  #x(column: number): number {
    return this.#leftPx + column * this.#columnPx;
  }

  #y(row: number): number {
    return topPx + row * rowPx + rowPx / 2;
  }
}

/** All details of an operation, one per line. */
export function hoverText(operation: ExplainedOperation): string {
  const { label, process, node, key, invokeIndex, completeIndex, invokeNs, completeNs, type, error, role } = operation;
  const hasTimes = invokeNs !== invokeIndex;
  return [
    label,
    `process ${process}${node === null ? '' : ` on ${node}`}${key === null ? '' : `, key ${JSON.stringify(key)}`}`,
    `invoked at position ${invokeIndex}${hasTimes ? ` (${invokeNs} ns)` : ''}`,
    completeIndex === null
      ? 'it may take effect at any later time'
      : `returned ${type} at position ${completeIndex}${hasTimes && completeNs !== null ? ` (${completeNs} ns)` : ''}`,
    ...(error === null ? [] : [`error: ${error}`]),
    role === 'origin' ? 'shown because it wrote a value that another operation read' : 'cannot be left out',
  ].join('\n');
}

function px(length: number): string {
  return String(Math.round(10 * length) / 10);
}
