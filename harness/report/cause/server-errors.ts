import { isObject, jsonOrNull, maskedText } from '#foundation';
import type { PageLogs } from '../page/page-logs.ts';
import type { Moment } from './moment.ts';

const isError =
  /\b(errors?|fatal|panic(ked)?|exception|corrupt\w*|crit(ical)?|severe)\b|\w(Error|Exception)\b| [EF]> | [EC] \| /i;
/** Every fault of the network or of another node causes these. */
const isOfNetwork =
  /connect|time.?out|timed out|deadline|\bEOF\b|broken pipe|unreachable|no route|\bdial\b|socket|closed|cancel|heartbeat/i;
const isLowLevel = /"level":"(info|debug)"|\b(lvl|level)=(info|debug)|\[(INFO|DEBUG|INF|DBG)\]|\s(INFO|DEBUG)\s/;
/** The packages that only report a crash, or that crash for their caller. */
const isForeignFrame = /^(runtime|sync|atomic|reflect|bytes|strings|slices|maps|java|jdk|sun)\.|log|zap|panic/i;
const linesMax = 3;
const quoteMax = 160;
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
  const crashedIn = crashFunction(moment, logs);
  const stack =
    crashedIn === null
      ? []
      : [`The innermost function in the stack of ${moment.node} is ${quoted(crashedIn, quoteMax)}.`];
  return [...answers, ...(logs === null ? [] : loggedErrors(moment, logs)), ...stack];
}

function loggedErrors({ fromMs, toMs, node }: Moment, { nodes, rows }: PageLogs): readonly string[] {
  const own = rows.filter(([, place, line]) => line > 0 && (node === undefined || nodes[place] === node));
  const errors = own.filter(
    ([, , , text]) => isError.test(text) && !isOfNetwork.test(text) && !isLowLevel.test(text) && !/^\s/.test(text),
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

/** The innermost function of a stack trace in Go or Java that the node has logged at that moment, apart from foreign ones. */
export function crashFunction({ toMs, node }: Moment, logs: PageLogs | null): string | null {
  const { nodes = [], rows = [] } = logs ?? {};
  const frames = rows
    .filter(([atMs, place]) => nodes[place] === node && atMs !== null && Math.abs(atMs - toMs) <= marginMs.after)
    .flatMap(
      ([, , , text]) => /^(?:\s+at )?([\w.$/-]+\.(?:\(\*?\w+\)\.)?[\w.$]+)\(.*\)$/.exec(text.trimEnd())?.[1] ?? [],
    );
  const own = frames.find((frame) => !isForeignFrame.test(frame.replace(/^.*\//, '').replace(/\.[^.]*$/, '.')));
  return own ?? null;
}

/** A log line without its time stamp; of a line in JSON, the message and the error. */
export function gistOfLine(line: string): string {
  const fields = line.startsWith('{') ? jsonOrNull(line) : null;
  const words = isObject(fields)
    ? ['msg', 'message', 'error', 'err'].map((name) => fields[name]).filter((one) => typeof one === 'string')
    : [];
  if (words.length > 0) return words.join(': ');
  return line
    .replace(/^(?:ts=|time="?|\[)?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[\d.,]*(?:Z|[+-]\d\d:?\d\d)?["\]]?\s*/, '')
    .trim();
}

/** A message of a server, in one line. Its reason is often at its end, so only the middle of a very long one is left out. */
export function serverWords(text: string): string {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length <= messageMax ? line : `${line.slice(0, messageMax / 2)} … ${line.slice(-messageMax / 2)}`;
}

/** One line of at most `lengthMax` characters. */
export function quoted(text: string, lengthMax: number): string {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length <= lengthMax ? line : `${line.slice(0, lengthMax - 1).replace(/ \S{0,15}$/, ' ')}…`;
}
