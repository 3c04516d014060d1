import { isObject } from '#foundation';
import { endOfJson, parseExactJson } from './exact-json.ts';
import { MalformedForm } from './form-scanner.ts';
import { malformed, type Position } from './position.ts';
import { type Line, readLines } from './read-lines.ts';
import type { RecordReader } from './record-reader.ts';
import { RepeatedLines } from './repeated-lines.ts';
import { positionOf } from './scan-json.ts';
import type { TextOptions } from './text-chunks.ts';

/**
 * Reads one JSON object per line: the `history.jsonl` of a run (its lines have `index` and `timeNs`), or shorter events
 * with Jepsen's field names. The lines are in time order. A killed recorder may leave a partial last line, which is
 * dropped. A complete object counts with or without a newline.
 * @returns whether the last line was torn
 * @throws HistoryError with line and column
 */
export async function readJsonl(file: string, records: RecordReader, options?: TextOptions): Promise<boolean> {
  let index = 0;
  let isRecorded = false;
  let isTorn = false;
  const repeated = new RepeatedLines(records, 'json');
  const readLine = (line: Line): void => {
    if (line.text.trim() === '') return;
    const place = { file, line: line.number, column: 1 };
    const event = eventOf(line, place, index > 0);
    if (index === 0) isRecorded = isOfRun(event);
    if (event === torn) {
      isTorn = true;
      return;
    }
    if (isRecorded) assertIndex(isObject(event) ? event['index'] : undefined, index, place);
    const plain = records.add(event, place);
    if (plain !== null) repeated.learn(line.text, plain);
    index += 1;
  };
  const shortcut = repeated.shortcut(file, (line) => {
    if (isRecorded) assertIndex(repeated.index, index, { file, line, column: 1 });
    index += 1;
  });
  await readLines(file, readLine, { ...options, mayBeCut: true, shortcut });
  return isTorn;
}

const torn = Symbol('torn');

function eventOf({ text: line, isLast }: Line, place: Position, mayBeTorn: boolean): unknown {
  const text = line.endsWith('}') ? line : line.replace(/,\s*$/, ''); // lines that were copied from a list
  try {
    return parseExactJson(text);
  } catch (error) {
    if (error instanceof MalformedForm) {
      throw malformed({ ...place, column: 1 + error.at }, error.expected, error.found);
    }
    if (mayBeTorn && isLast && endOfJson(text, 0) < 0) return torn;
    const column = 1 + positionOf(error, text);
    throw malformed({ ...place, column }, 'one JSON object', text);
  }
}

function isOfRun(event: unknown): boolean {
  return typeof event === 'object' && event !== null && 'index' in event && 'timeNs' in event;
}

function assertIndex(found: unknown, index: number, place: Position): void {
  if (found !== index) throw malformed(place, `"index": ${index}, one more than on the line before`, String(found));
}
