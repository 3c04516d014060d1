import { createReadStream } from 'node:fs';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { addAbortSignal, type Readable } from 'node:stream';
import { UsageError } from '#foundation';

/** The values of `--write` and `--read`. */
export type GivenLines = Readonly<{ write?: string | undefined; read?: string | undefined }>;

type Input = Readable & Readonly<{ isTTY?: boolean }>;

const lineLengthMax = 2 ** 20;
const waitMinutesMax = 10;
/** Text in quotes, escaped characters and comments. A quote or a backslash that remains means that the command goes on. */
const closed = /\$'(?:\\[^]|[^'\\])*'|(?<!\$)'[^']*'|"(?:\\[^]|[^"\\])*"|\\(?![ \t]*$)[^]|(?<!\S)#.*|(['"\\])/g;

/** The lines themselves. A value is `-` for `input`, one word for a file in `folder`, or else the line. @throws UsageError */
export async function givenLines(given: GivenLines, folder: string, input: () => Input): Promise<GivenLines> {
  if (given.write === undefined && given.read !== undefined)
    throw new UsageError('--read needs --write; add the curl line of a write.');
  if (given.write === '-' && given.read === '-' && input().isTTY !== true)
    throw new UsageError('standard input holds only one line; name a file after --write or --read.');
  const lineOf = async (kind: keyof GivenLines): Promise<string | undefined> => {
    const value = given[kind];
    if (value === undefined || !/^\S+$/.test(value)) return value;
    const signal = AbortSignal.timeout(waitMinutesMax * 60_000);
    const source: Input = value === '-' ? input() : createReadStream(resolve(folder, value.replace(/^@/, '')));
    const line = await (source.isTTY ? prompted(source, kind, signal) : textOf(source, signal)).catch(() => '');
    if (line.length > lineLengthMax) throw new UsageError(`--${kind}: the line has more than 1 MiB; shorten its data.`);
    if (line.trim() !== '') return line;
    const cause = value === '-' ? 'no line came from standard input' : 'that file is empty or cannot be read';
    throw new UsageError(`--${kind}: ${cause}; name a file with a curl line, or paste one after "--${kind} -".`);
  };
  return { write: await lineOf('write'), read: await lineOf('read') };
}

async function textOf(source: Readable, signal: AbortSignal): Promise<string> {
  let text = '';
  for await (const chunk of addAbortSignal(signal, source).setEncoding('utf8')) {
    text += chunk;
    if (text.length > lineLengthMax) break;
  }
  return text;
}

/** Without readline, a terminal would cut a line at 4,096 characters. The result is empty if the user gives up. */
async function prompted(input: Readable, kind: string, signal: AbortSignal): Promise<string> {
  process.stderr.write(`Paste the curl line of the ${kind}, and press Enter:\n`);
  const prompt = createInterface({ input, output: process.stderr, prompt: '', terminal: true, historySize: 0, signal });
  let text = '';
  try {
    for await (const line of prompt) {
      text += `${line}\n`;
      const isOpen = Array.from(text.trimEnd().matchAll(closed)).some(([, sign]) => sign !== undefined);
      if (!isOpen && text.trim() !== '') return text;
    }
    return '';
  } finally {
    prompt.close();
  }
}
