import { stripVTControlCharacters } from 'node:util';
import { HistoryError } from '../history-error.ts';
import { fence, plainLayout, type TextLayout } from './text-layout.ts';

/** The beginning of a terminal escape sequence at the end of a chunk. */
// oxlint-disable-next-line eslint/no-control-regex -- the pattern has to match control characters
const cutMark = /\u001b[[(]?[\d;?]*$/;

/**
 * Strips terminal escape sequences and the text around the history from a stream of chunks. Lines before the history
 * become empty, so that line numbers stay correct.
 */
export async function* cleanText(
  pieces: AsyncGenerator<string>,
  { titleLines, isFenced }: TextLayout = plainLayout,
): AsyncGenerator<string> {
  let titlesLeft = titleLines;
  let cut = '';
  for await (const piece of pieces) {
    let text = cut + piece;
    cut = '';
    if (text.includes('\u001b')) {
      cut = cutMark.exec(text)?.[0] ?? '';
      text = stripVTControlCharacters(text.slice(0, text.length - cut.length));
    }
    for (; titlesLeft > 0 && text.includes('\n'); titlesLeft -= 1) {
      yield '\n';
      text = text.slice(text.indexOf('\n') + 1);
    }
    if (titlesLeft > 0) continue;
    if (!isFenced) {
      yield text;
      continue;
    }
    const lines = text.split('\n');
    const end = lines.findIndex((line) => fence.test(line));
    if (end >= 0) {
      yield lines
        .slice(0, end)
        .map((line) => `${line}\n`)
        .join('');
      await assertNoFence(lines.slice(end + 1).join('\n'), pieces);
      return;
    }
    cut = (lines.pop() ?? '') + cut;
    yield lines.map((line) => `${line}\n`).join('');
  }
  if (titlesLeft === 0) yield cut;
}

/** @throws HistoryError if another code block follows, which may be the rest of the history */
async function assertNoFence(beginning: string, pieces: AsyncIterable<string>): Promise<void> {
  let rest = beginning;
  for await (const piece of pieces) rest += piece;
  if (!rest.split('\n').some((line) => fence.test(line))) return;
  throw new HistoryError(
    'HISTORY_MALFORMED',
    'expected one code block, found a second one; copy the history to a separate file',
  );
}
