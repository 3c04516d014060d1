import { constants } from 'node:buffer';
import type { NodeOutput } from '#interfaces';

type Life = Readonly<{ bytes: Buffer; firstLine: number; repeated: string; isReplacement: boolean }>;

const newline = 0x0a;

/**
 * Divides a log or a file of a node by the starts of the node. A kill may cut the last line, and the next start then continues that line.
 * A node may also begin the file anew.
 */
export class OutputByLife {
  readonly #lives: Life[] = [];
  /** The output at the end of the last life, without its last line. */
  #before: Buffer = Buffer.alloc(0);
  #lastLine = '';
  #isReplacement = false;

  /** Takes the whole output after a node has ended. `next`: how it starts again. */
  add(output: Buffer, next: 'restart' | 'replacement' = 'restart'): void {
    const isContinued = output.subarray(0, this.#before.length).equals(this.#before);
    let firstLine = 1;
    for (let at = isContinued ? this.#before.indexOf(newline) : -1; at >= 0; at = this.#before.indexOf(newline, at + 1))
      firstLine += 1;
    const bytes = Buffer.from(output.subarray(isContinued ? this.#before.length : 0));
    this.#lives.push({ bytes, firstLine, repeated: this.#lastLine, isReplacement: this.#isReplacement });
    this.#isReplacement = next === 'replacement';
    if (output.length === 0) return; // perhaps it could not be read this time
    this.#before = output.subarray(0, output.subarray(0, -1).lastIndexOf(newline) + 1);
    this.#lastLine = output.subarray(this.#before.length).toString().replace(/\n$/, '');
  }

  get lives(): NodeOutput['lives'] {
    return this.#lives.map(({ bytes, firstLine, repeated, isReplacement }) => {
      const lines = linesOf(bytes);
      // The last line of the life before comes again, perhaps with a continuation.
      const again = repeated === '' ? -1 : lines.findIndex((line) => line.startsWith(repeated));
      return { lines: again < 0 ? lines : lines.with(again, ''), firstLine, isReplacement };
    });
  }
}

/** The whole text may be too long for one string. */
function linesOf(bytes: Buffer): readonly string[] {
  const lines: string[] = [];
  for (let start = 0; start < bytes.length; ) {
    const found = bytes.indexOf(newline, start);
    const end = found < 0 ? bytes.length : found;
    lines.push(bytes.toString('utf8', Math.max(start, end - constants.MAX_STRING_LENGTH), end));
    start = end + 1;
  }
  return lines;
}
