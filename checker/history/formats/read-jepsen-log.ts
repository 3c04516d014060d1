import type { TableBuilder } from '../table-builder.ts';
import { exactNumber } from './exact-number.ts';
import { MalformedForm } from './form-scanner.ts';
import { parseEdn } from './parse-edn.ts';
import { malformed, type Position } from './position.ts';
import { type Line, readLines } from './read-lines.ts';
import type { RecordReader } from './record-reader.ts';
import type { TextOptions } from './text-chunks.ts';

/** Process, type, function and value, separated by tabs or spaces, after any logger prefix. More text may follow. */
const operation = /(?:^|\s)([^\s{]+)\s+:(invoke|ok|fail|info)\s+(:\S+|nil|"[^"]*")\s+(?=\S)/;
/** A prefix that only operation lines have. */
const beginning = /(?:^|\s)(?:\d+|:nemesis)\s+:(?:invoke|ok|fail|info)(?!\S)|(?:^|\s)\d+\t:\S+\t:/;
const example = 'a line of Jepsen\'s log or history.txt such as "4\\t:invoke\\t:write\\t3"';

/**
 * Reads the operations that Jepsen prints to `history.txt`, `jepsen.log` or the console, with any logger layout. Other
 * log lines are skipped; `history.txt` has none. The lines are in time order. A last line without a newline is dropped
 * if it may be truncated.
 * @returns whether the last line was torn
 * @throws HistoryError with line and column, also when a log has no operations
 */
export async function readJepsenLog(file: string, records: RecordReader, options?: TextOptions): Promise<boolean> {
  const { builder } = records;
  let first: Line | null = null;
  let isTorn = false;
  let isLog = false;
  const readLine = (line: Line): void => {
    const { text, number, isLast, isEnded } = line;
    if (text.trim() === '') return;
    const place = { file, line: number, column: 1 };
    const found = operationIn(text);
    isLog ||= first === null && (found === null || /\S/.test(text.slice(0, found.index)));
    first ??= line;
    if (isLast && !isEnded && builder.events > 0 && isCut(text, found, builder)) {
      isTorn = true;
    } else if (found !== null) {
      records.add(eventOf(found, text, place), place);
    } else if (!isLog || beginning.test(withoutMaps(text))) {
      throw malformed(place, example, text);
    }
  };
  await readLines(file, readLine, { ...options, mayBeCut: true });
  if (builder.events === 0) {
    const { text, number }: Line = first ?? { text: '', number: 1, isLast: true, isEnded: true };
    throw malformed({ file, line: number, column: 1 }, example, text);
  }
  return isTorn;
}

/** Messages of other loggers may print an operation as a map, which is not an event. `{GMT}` is part of the time. */
function withoutMaps(text: string): string {
  const map = text.search(/\{[:"\s]/);
  return map < 0 ? text : text.slice(0, map);
}

function operationIn(text: string): RegExpExecArray | null {
  const found = operation.exec(text);
  return found !== null && found.index <= withoutMaps(text).length ? found : null;
}

function eventOf([matched, process = '', type = '', f = '']: RegExpExecArray, text: string, place: Position): unknown {
  const at = text.indexOf(matched) + matched.length;
  const untilValue = text.slice(0, at).trimEnd();
  const isUsed = process !== ':nemesis' && (type === 'invoke' || type === 'ok' || text.startsWith('[[:poll {', at));
  return {
    process: process === ':nemesis' ? 'nemesis' : /^\d+$/.test(process) ? exactNumber(process) : process,
    type,
    f: formAt(untilValue.length - f.length, untilValue, place),
    value: isUsed ? formAt(at, text, place) : null,
  };
}

function formAt(at: number, text: string, place: Position): unknown {
  try {
    return parseEdn(text, at, true).form;
  } catch (error) {
    if (!(error instanceof MalformedForm)) throw error;
    throw malformed({ ...place, column: 1 + error.at }, error.expected, error.found);
  }
}

/**
 * Whether a last line without a newline may be the beginning of a longer one. A bracket or a quotation mark ends a value.
 * A number or a word may be truncated if the history has another value that begins with it.
 */
function isCut(text: string, found: RegExpExecArray | null, builder: TableBuilder): boolean {
  if (found === null) return true;
  const value = text.slice(found.index + found[0].length).trim();
  if (/[\])}"]$/.test(value)) return !isWhole(value);
  return value !== 'nil' && (!isWhole(value) || builder.hasLongerValue(value.replace(/^:/, '')));
}

function isWhole(value: string): boolean {
  try {
    parseEdn(value, 0, true);
    return !'nil'.startsWith(value) || value === 'nil';
  } catch (error) {
    if (error instanceof MalformedForm) return false;
    throw error;
  }
}
