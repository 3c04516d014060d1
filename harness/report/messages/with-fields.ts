import { printableText, visibleText } from '#foundation';
import type { ReadWrite } from '#simulator';
import { decodePayload, payloadBytesMax } from './formats/decode-payload.ts';
import { valuesLine, valuesLines } from './formats/value-text.ts';
import type { Row } from './timeline.ts';

/** A payload in one short line, and in indented lines if that line does not have it all. */
type ShownFields = Readonly<{ format: string; text: string; fields?: string }>;

/** Two lines of the diagram. */
const labelLength = 200;
const fieldsLengthMax = 4000;
/** Limits the time of decoding to some seconds. A payload counts at least `rowBytes`, or more if the search for a format fails. */
const work = { budgetBytes: 12_000_000, rowBytes: 50, failureBytes: 250 } as const;
/** After so many binary payloads of one size without a format, only one in so many is tried, until one has a format. */
const triesInVain = 16;

/** Shows the fields of payloads with a known format. Of a long run it decodes those that are nearest to `focusMs`. */
export function withFields(rows: readonly Row[], focusMs: number): readonly Row[] {
  const distance = ({ atMs }: Row): number => Math.abs(atMs - focusMs);
  const whole = rows.filter(({ caption }) => caption !== undefined);
  const decoded = new Map<Row, Row>();
  const misses = new Map<string, number>();
  let usedBytes = 0;
  for (const row of whole.toSorted((one, other) => distance(one) - distance(other))) {
    const { data, caption = '' } = row;
    if (data === undefined || usedBytes > work.budgetBytes) break;
    const sort = `${row.kind} ${data.length}`;
    const missed = misses.get(sort) ?? 0;
    misses.set(sort, missed + 1);
    if (missed > triesInVain && missed % triesInVain !== 0 && printableText(data) === null) continue;
    const found = fieldsOf(data);
    if (found !== null) misses.set(sort, Number.NEGATIVE_INFINITY);
    usedBytes += Math.min(data.length, payloadBytesMax) + (found === null ? work.failureBytes : work.rowBytes);
    if (found !== null) decoded.set(row, { ...row, ...found, text: `${caption}${found.text}` });
  }
  return rows.map((row) => decoded.get(row) ?? row);
}

/** Null: the format is not known. */
export function fieldsOf(data: Buffer): ShownFields | null {
  const decoded = decodePayload(data);
  if (decoded === null) return null;
  const { format, values } = decoded;
  const flat = valuesLine(values, Number.POSITIVE_INFINITY);
  if (flat.length <= labelLength) return { format, text: visibleText(flat) };
  let lines = '';
  for (const line of valuesLines(values)) {
    lines += `${line}\n`;
    if (lines.length > fieldsLengthMax) break;
  }
  const text = shown(valuesLine(values, labelLength), 1.2 * labelLength);
  return { format, text, fields: shown(lines.trimEnd(), fieldsLengthMax) };
}

/** The last of many requests or answers stays in the line, because it says how they have ended. */
export function requestsOf({ protocol: format, texts }: ReadWrite): ShownFields {
  const flat = texts.join('; ');
  if (flat.length <= labelLength) return { format, text: visibleText(flat) };
  const last = shown(texts.at(-1) ?? '', texts.length === 1 ? labelLength : labelLength / 3);
  const others = texts.slice(0, -1).map((text) => `${text};`);
  const text = `${valuesLine(others, labelLength - last.length)} ${last}`.trimStart();
  return { format, text: visibleText(text), fields: shown(texts.join('\n'), fieldsLengthMax) };
}

function shown(text: string, length: number): string {
  return visibleText(text.length > length ? `${text.slice(0, length)}…` : text);
}
