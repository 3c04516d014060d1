/**
 * A log never holds a secret, because its run may be killed at any time. But it has to be judged as the node wrote it. So a file beside it
 * has each changed line again, and says which part of which secret belongs where. Only a reader who has the secrets can use that.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { isCutLog } from './cut-log.ts';
import { type Secrets, textPieces } from './hidden-secrets.ts';
import { base64Forms, encodedForms, secretForms } from './secret-forms.ts';

/** `shown` stands in the log for the characters from `at` on in the forms of the secret `name`. */
type Gap = readonly [shown: string, name: string, at: number, length: number];
type NotedLine = readonly (string | Gap)[];

/** The lines that a node wrote, for one of its log. Several may look the same there. Empty: they are not known. */
export type WrittenLines = (shown: string) => readonly string[];

const allForms = new WeakMap<Secrets, Map<string, string>>();

/** Returns whole lines for the log at `path`, without secrets, and notes what they lack. */
export function hiddenLog(text: string, secrets: Secrets, path: string): string {
  const pieces = textPieces(text, secrets);
  if (pieces.every((piece) => typeof piece === 'string')) return text;
  const lines: (string | Gap)[][] = [[]];
  for (const piece of pieces) {
    const line = lines.at(-1) ?? [];
    if (typeof piece === 'string') {
      const [first = '', ...others] = piece.split(/(?<=[\r\n])/);
      line.push(first);
      for (const other of others) lines.push([other]);
      if (/[\r\n]$/.test(piece)) lines.push([]);
    } else {
      const { shown, name, found, overlap } = piece;
      line.push([shown, name, formsOf(name, secrets).indexOf(found) + overlap, found.length - overlap]);
    }
  }
  const changed = lines.filter((line) => line.some((part) => typeof part !== 'string'));
  const notes = [...new Set(changed.map((line) => `${JSON.stringify(line)}\n`))];
  if (!isCutLog(path)) appendFileSync(hiddenNotesOf(path), notes.join(''));
  return lines.map(shownText).join('');
}

/** Null: nothing is noted for the log at `path`. Without `secrets`, a changed line is only recognized. */
export function writtenLines(path: string, secrets: Secrets | undefined): WrittenLines | null {
  if (!existsSync(hiddenNotesOf(path))) return null;
  const byShown = new Map<string, Set<string>>();
  // A node has ended in such a line, and its next start may continue it.
  const unfinished = new Set<string>();
  for (const line of notedLines(readFileSync(hiddenNotesOf(path)))) {
    const shown = withoutBreak(shownText(line));
    const written = byShown.get(shown) ?? new Set();
    byShown.set(shown, secrets === undefined ? written : written.add(withoutBreak(writtenText(line, secrets))));
    if (shown === shownText(line)) unfinished.add(shown);
  }
  return (line) => {
    const whole = withoutBreak(line);
    const known = byShown.has(whole) ? whole : [...unfinished].find((part) => line.includes(part));
    if (known === undefined) return [line];
    return Array.from(byShown.get(known) ?? [], (written) => line.split(known).join(written));
  };
}

export function hiddenNotesOf(log: string): string {
  return `${log}.hidden`;
}

/** The file may be too long for one string, and a kill may have cut its last line. */
function* notedLines(bytes: Buffer): Generator<NotedLine> {
  for (let from = 0, to = bytes.indexOf('\n'); to >= 0; from = to + 1, to = bytes.indexOf('\n', from))
    yield JSON.parse(bytes.toString('utf8', from, to)) as NotedLine;
}

function shownText(line: NotedLine): string {
  return line.map((part) => (typeof part === 'string' ? part : part[0])).join('');
}

function writtenText(line: NotedLine, secrets: Secrets): string {
  const filled = ([, name, at, length]: Gap): string => formsOf(name, secrets).slice(at, at + length);
  return line.map((part) => (typeof part === 'string' ? part : filled(part))).join('');
}

function withoutBreak(line: string): string {
  return line.replace(/[\r\n]$/, '');
}

/** One text that contains everything that can be hidden under `name`. */
function formsOf(name: string, secrets: Secrets): string {
  const known = allForms.get(secrets) ?? new Map<string, string>();
  const { [name]: secret = '' } = secrets;
  const value = typeof secret === 'string' ? secret : secret.value;
  const forms =
    known.get(name) ??
    [
      ...secretForms(value),
      ...base64Forms(`:${value}`),
      Buffer.from(value).toString('latin1'),
      ...encodedForms(value),
    ].join('\n');
  allForms.set(secrets, known.set(name, forms));
  return forms;
}
