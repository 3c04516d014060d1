import { accessSync, constants, existsSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type ExplanationForms, ednOfMinimal, type VerdictKind } from '#checker';
import { UsageError } from '#foundation';

/** Paths of the explanation files to write; undefined: not requested. */
export type ExplanationFiles = Readonly<{ html?: string | undefined; minimal?: string | undefined }>;

/**
 * Refuses paths that cannot be written, and the history file itself. Writes nothing.
 * @throws UsageError
 */
export function assertWritable(input: string, { html, minimal }: ExplanationFiles): void {
  const asked = [
    { flag: '--html', file: html },
    { flag: '--minimal', file: minimal },
  ];
  for (const { flag, file } of asked) {
    if (file === undefined) continue;
    if (isSameFile(file, input))
      throw new UsageError(`${flag}: ${file} is the history file itself. Choose a different file.`);
    try {
      accessSync(existsSync(file) ? file : dirname(file), constants.W_OK);
    } catch (error) {
      throw unwritable(flag, file, error);
    }
    if (existsSync(file) && statSync(file).isDirectory()) throw unwritable(flag, file);
  }
  if (html !== undefined && minimal !== undefined && isSameFile(html, minimal))
    throw new UsageError(`--html and --minimal name the same file, ${html}. Use two different files.`);
}

/** Writes the files. Returns a line for each that says whether it was written, or why not. @throws UsageError */
export function writeExplanation(
  forms: ExplanationForms | null,
  kind: VerdictKind,
  { html, minimal }: ExplanationFiles,
): readonly string[] {
  const isPicture = /\.svg$/i.test(html ?? '');
  const drawn = html === undefined ? null : forms?.[isPicture ? 'svg' : 'html'];
  const write = (
    flag: string,
    file: string | undefined,
    done: string,
    content: string | null | undefined,
    otherEnding: string,
  ): string[] => {
    if (file === undefined) return [];
    if (content === null || content === undefined)
      return [nothingFor(flag, file, kind, forms === null ? null : otherEnding)];
    try {
      writeFileSync(file, content);
    } catch (error) {
      throw unwritable(flag, file, error);
    }
    return [`${done}: ${file}`];
  };
  const isEdn = /\.edn$/i.test(minimal ?? '');
  const lines = isEdn ? forms && ednOfMinimal(forms.minimal) : forms?.minimal;
  return [
    ...write('--html', html, 'Drawn', drawn, noPicture),
    ...write('--minimal', minimal, 'Minimal history', lines?.join(''), noEdn),
  ];
}

const noPicture = 'this kind of violation has a page but no picture: choose a file name that does not end in .svg';
const noEdn =
  'a history without a real-time order cannot be written as EDN: choose a file name that does not end in .edn';

/** `otherEnding`: an explanation exists, but not in the format of this file extension. */
function nothingFor(flag: string, file: string, kind: VerdictKind, otherEnding: string | null): string {
  const why =
    otherEnding !== null
      ? otherEnding
      : kind === 'invalid'
        ? 'no smaller explanation was found in time'
        : 'no violation was found';
  const old = existsSync(file) ? `; the existing ${file} is from an earlier check` : '';
  return `${flag}: nothing was written, because ${why}${old}.`;
}

function unwritable(flag: string, file: string, cause?: unknown): UsageError {
  return new UsageError(`${flag}: ${file} cannot be written. Choose a path in an existing directory.`, { cause });
}

/** Compares existing files by inode, so that links are recognised, and others by name. */
function isSameFile(one: string, other: string): boolean {
  const [first, second] = [one, other].map((file) => statSync(file, { bigint: true, throwIfNoEntry: false }));
  if (first && second) return first.ino === second.ino && first.dev === second.dev;
  return resolve(one) === resolve(other);
}
