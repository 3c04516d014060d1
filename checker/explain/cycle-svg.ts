import { abridged, type Content, drawingStyle, type Markup, markup, svgDocument } from '#foundation';
import type { ExplainedTransaction, TransactionsExplanation } from './explain-transactions.ts';
import { shortened } from './shortened.ts';

const boxPx = 48;
const gapPx = 66;
const leftPx = 70;
const topPx = 20;
const characterPx = 7.2;
const charactersMax = 110;

/**
 * Draws the transactions of an explanation top to bottom as an SVG document. Each arrow is labelled with the reason one
 * transaction precedes the next. The arrow from the last back to the first is drawn in red on the left.
 */
export function cycleSvg(explanation: TransactionsExplanation): string {
  const { cycle, transactions, anomaly } = explanation;
  const places = cycle.length > 0 ? cycle.map(({ from }) => from) : [...transactions.keys()];
  const boxes = places.flatMap((place) => transactions[place] ?? []);
  const texts = [...boxes.map(contents), ...cycle.map(({ reason }) => reason)];
  const widest = Math.min(charactersMax, Math.max(20, ...texts.map((text) => text.length)));
  const widthPx = Math.ceil(leftPx + widest * characterPx + 60);
  const heightPx = topPx + boxes.length * (boxPx + gapPx);
  const y = (place: number): number => topPx + place * (boxPx + gapPx);
  const title = `${anomaly}: ${boxes.length} transactions`;
  const arrows = cycle.slice(0, -1).map(({ type, reason }, place) => {
    const from = y(place) + boxPx;
    return markup`<path class="path" d="M${leftPx + 24} ${from}V${from + gapPx - 8}" marker-end="url(#forth)"/>
<text class="number" x="${leftPx + 36}" y="${from + 26}">${type}</text>
<text x="${leftPx + 36}" y="${from + 44}">${shortened(reason, charactersMax)}</text>`;
  });
  return svgDocument([widthPx, heightPx], markup`class="timeline" role="img" aria-label="${title}"`, [
    markup`<title>${title}</title>${drawingStyle('timeline')}`,
    [arrowHead('forth', 'var(--ok)'), arrowHead('back', 'var(--bad)')],
    boxes.map((transaction, place) => box(transaction, y(place), widthPx - leftPx - 20)),
    arrows,
    backArrow(cycle.at(-1), y(0) + boxPx / 2, y(boxes.length - 1)),
  ]);
}

function backArrow(step: TransactionsExplanation['cycle'][number] | undefined, top: number, bottom: number): Content {
  if (step === undefined) return null;
  const start = bottom + boxPx / 2;
  const below = bottom + boxPx;
  return markup`<path d="M${leftPx} ${start}H24V${top}H${leftPx - 8}" fill="none" stroke="var(--bad)" stroke-width="2.5" marker-end="url(#back)"/>
<text class="bad" x="24" y="${below + 24}">${step.type}, and yet</text>
<text class="bad" x="24" y="${below + 42}">${shortened(step.reason, charactersMax)}</text>`;
}

function box(transaction: ExplainedTransaction, y: number, widthPx: number): Markup {
  const text = contents(transaction);
  return markup`<g><title>${[header(transaction), text]}</title>
<rect class="box" x="${leftPx}" y="${y}" width="${widthPx}" height="${boxPx}" rx="5"/>
<text class="faint" x="${leftPx + 10}" y="${y + 17}">${header(transaction)}</text>
<text x="${leftPx + 10}" y="${y + 36}">${shortened(text, charactersMax)}</text></g>`;
}

/** The transaction's name, process, positions and outcome. */
export function header({ name, process, node, invokeIndex, completeIndex, type }: ExplainedTransaction): string {
  const end = completeIndex === null ? ', outcome unknown' : ` to ${completeIndex}`;
  return `${name} by process ${process}${node === null ? '' : ` on ${node}`} (position ${invokeIndex}${end}), ${type}`;
}

/** The transaction's micro-operations in words: `append 1 to "x", read "y" = [2]`. */
export function contents({ input, output, type }: ExplainedTransaction): string {
  const value = type === 'ok' && output !== undefined ? output : input;
  if (!Array.isArray(value)) return 'micro-operations unknown';
  const accesses = value.map((access: unknown) => {
    const [f, key, held]: unknown[] = Array.isArray(access) ? access : [];
    const name = JSON.stringify(key);
    if (f === 'append') return `append ${JSON.stringify(held)} to ${name}`;
    if (f === 'w') return `write ${name} = ${JSON.stringify(held)}`;
    return type === 'ok' ? `read ${name} = ${JSON.stringify(held)}` : `read ${name}`;
  });
  return abridged(accesses.join(', '));
}

function arrowHead(id: string, colour: string): Markup {
  return markup`<marker id="${id}" viewBox="0 0 10 10" refX="8" refY="5" markerWidth="8" markerHeight="8" orient="auto">
<path d="M0 0L10 5L0 10z" fill="${colour}"/></marker>`;
}
