import { gistOfLine, isLowLevel, maskedText, withShortNames } from '#foundation';
import type { PageLogs } from '../page/page-logs.ts';
import type { Moment } from './moment.ts';

const isError =
  /\b(errors?|fatal|panic(ked)?|exception|corrupt\w*|crit(ical)?|severe)\b|\w(Error|Exception)\b| [EF]> | [EC] \| /i;
/** Every fault of the network or of another node causes these. */
const isOfNetwork =
  /connect|time.?out|timed out|deadline|\bEOF\b|broken pipe|unreachable|no route|\bdial\b|socket|closed|cancel|heartbeat/i;
const linesMax = 3;
const messageMax = 600;
/** A cause may be logged a little before its effect, and the report of an error after it. */
const marginMs = { before: 2000, after: 1000 } as const;

/** What the servers said at a moment: their errors for its operations, and the rarest errors in their logs. */
export function serverErrors(moment: Moment, logs: PageLogs | null): readonly string[] {
  const answers = moment.operations.flatMap(({ f, input, node, answeredBy = node, error, type }) =>
    error === null || type === 'ok'
      ? []
      : [
          `${f}${input === null ? '' : ` ${quoted(JSON.stringify(input), 40)}`}${answeredBy === null ? '' : ` on ${answeredBy}`} ended with: ${serverWords(error)}`,
        ],
  );
  return [...answers, ...(logs === null ? [] : loggedErrors(moment, logs))];
}

function loggedErrors({ fromMs, toMs, node }: Moment, { nodes, rows }: PageLogs): readonly string[] {
  const own = rows.filter(([, place, line]) => line > 0 && (node === undefined || nodes[place] === node));
  const errors = own.filter(
    ([, , , text]) => isError.test(text) && !isOfNetwork.test(text) && !isLowLevel(text) && !/^\s/.test(text),
  );
  const kinds = [...Map.groupBy(errors, ([, , , text]) => maskedText(gistOfLine(text), nodes)).values()];
  const isNear = ([atMs]: (typeof rows)[number]): boolean =>
    atMs !== null && atMs >= fromMs - marginMs.before && atMs <= toMs + marginMs.after;
  const near = kinds
    .toSorted((one, other) => one.length - other.length)
    .flatMap((kind) => kind.filter(isNear).slice(0, 1));
  const shown =
    near.length > 0 || node === undefined
      ? near.slice(0, linesMax)
      : own.filter(([, , , text]) => text.trim() !== '').slice(-1);
  return shown
    .toSorted(([one], [other]) => (one ?? 0) - (other ?? 0))
    .map(([atMs, place, line, text]) => {
      const when = atMs === null ? '' : ` at ${(atMs / 1000).toFixed(2)} s`;
      return `${nodes[place]} logged${near.length === 0 ? ' last' : ''}${when}, in line ${line}: ${serverWords(gistOfLine(text))}`;
    });
}

/** A message of a server, in one line. A very long one gets short names first, and then loses its middle, because its reason is often at its end. */
export function serverWords(text: string): string {
  const whole = text.replaceAll(/\s+/g, ' ').trim();
  const line = whole.length <= messageMax ? whole : withShortNames(whole);
  return line.length <= messageMax ? line : `${line.slice(0, messageMax / 2)} … ${line.slice(-messageMax / 2)}`;
}

/** One line of at most `lengthMax` characters. */
export function quoted(text: string, lengthMax: number): string {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length <= lengthMax ? line : `${line.slice(0, lengthMax - 1).replace(/ \S{0,15}$/, ' ')}…`;
}
