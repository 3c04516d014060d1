import { EndOfFile, FormScanner, MalformedForm, type Parsed, TextEnds } from './form-scanner.ts';
import { parseEdn, startOfForm } from './parse-edn.ts';
import type { RecordReader } from './record-reader.ts';
import { RepeatedLines } from './repeated-lines.ts';
import { parseJsonObject, startOfToken } from './scan-json.ts';
import type { TextOptions } from './text-chunks.ts';

/** The parser of a notation: it finds the next form, parses it, and defines the delimiters and separators of events. */
type Notation = Readonly<{
  startOf: (text: string, from: number, isComplete: boolean) => number;
  parse: (text: string, from: number, isComplete: boolean) => Parsed<unknown>;
  brackets: Readonly<Record<string, string>>;
  separator: string | null;
}>;

const edn: Notation = { startOf: startOfForm, parse: parseEdn, brackets: { '[': ']', '(': ')' }, separator: null };
const json: Notation = { startOf: startOfToken, parse: parseJsonObject, brackets: { '[': ']' }, separator: ',' };

/**
 * Reads an EDN history: a sequence of maps or tagged records, optionally inside one vector or list. Only one event is
 * in memory at a time. A truncated last event is dropped.
 * @returns whether the file ends inside an event or inside the list
 * @throws HistoryError with line and column
 */
export function readEdn(file: string, records: RecordReader, options?: TextOptions): Promise<boolean> {
  const repeated = new RepeatedLines(records, 'edn');
  return readForms(new FormScanner(file, options, repeated.shortcut(file)), records, edn, repeated);
}

/** Reads a JSON history: one list of events, or a sequence of events. Otherwise like `readEdn`. */
export function readJson(file: string, records: RecordReader, options?: TextOptions): Promise<boolean> {
  return readForms(new FormScanner(file, options), records, json);
}

type Item =
  | Readonly<{ kind: 'event'; event: unknown }>
  | Readonly<{ kind: 'open'; closer: string }>
  | Readonly<{ kind: 'separator' | 'close' | 'end' }>;

async function readForms(
  scanner: FormScanner,
  records: RecordReader,
  notation: Notation,
  repeated?: RepeatedLines,
): Promise<boolean> {
  /** The bracket that ends the list of all events; null: outside of such a list. */
  let closer: string | null = null;
  let needs: State['needs'] = null;
  let isCut = false;
  const parse = (text: string, from: number, isComplete: boolean): Parsed<Item> =>
    nextItem(text, from, { isComplete, notation, closer, needs });
  try {
    for (;;) {
      const taken = scanner.take(parse);
      if (taken === null) {
        await scanner.more();
        continue;
      }
      const { form: item, place } = taken;
      if (item.kind === 'end') break;
      if (item.kind === 'event') {
        const plain = records.add(item.event, place);
        const line = plain !== null && repeated?.isLearning === true ? scanner.lineOf(place) : null;
        if (plain !== null && line !== null) repeated?.learn(line, plain);
        scanner.takeShortcut();
      }
      closer = item.kind === 'open' ? item.closer : item.kind === 'close' ? null : closer;
      needs = needAfter(item, closer, notation);
    }
  } catch (error) {
    if (!(error instanceof EndOfFile)) throw error;
    if (records.isEmpty) throw scanner.malformed(error);
    isCut = true;
  } finally {
    await scanner.close();
  }
  return isCut;
}

type State = Readonly<{
  isComplete: boolean;
  notation: Notation;
  closer: string | null;
  /** The token required next: in a list with separators, events and separators alternate; nothing may follow the list. */
  needs: 'separator' | 'event' | 'end' | null;
}>;

function needAfter(item: Item, closer: string | null, { separator }: Notation): State['needs'] {
  if (item.kind === 'close') return 'end';
  if (separator === null || closer === null) return null;
  return item.kind === 'separator' ? 'event' : item.kind === 'event' ? 'separator' : null;
}

function nextItem(text: string, from: number, { isComplete, notation, closer, needs }: State): Parsed<Item> {
  const start = notation.startOf(text, from, isComplete);
  if (start < 0) {
    if (!isComplete) throw new TextEnds();
    if (closer !== null) throw new EndOfFile(text.length, `"${closer}"`);
    return { form: { kind: 'end' }, start: text.length, end: text.length };
  }
  const first = text[start] ?? '';
  if (needs === 'end') throw new MalformedForm(start, 'the end of the file', first);
  const single = (form: Item): Parsed<Item> => ({ form, start, end: start + 1 });
  if (first === closer && needs !== 'event') return single({ kind: 'close' });
  if (needs === 'separator') {
    if (first === notation.separator) return single({ kind: 'separator' });
    throw new MalformedForm(start, `"${notation.separator}" or "${closer}"`, first);
  }
  const opened = closer === null ? notation.brackets[first] : undefined;
  if (opened !== undefined) return single({ kind: 'open', closer: opened });
  const { form: event, end } = notation.parse(text, start, isComplete);
  return { form: { kind: 'event', event }, start, end };
}
