import { readFileSync, statSync } from 'node:fs';
import { orElse } from '#foundation';
import { sourceFiles } from './source-files.ts';

const fileBytesMax = 16 * 2 ** 20;
const commentOrToken = /\/\/.*|\/\*[^]*?\*\/|"(?:\\[^]|[^"\\\n])*"|'(?:\\.|[^'\\\n])+'|`[^`]*`|\w+|\S|\n/g;

/** A line without comments, and with one space between its tokens. `shape` has `""` in place of each string. */
export type SourceLine = Readonly<{ line: number; text: string; shape: string }>;

/** `lines`: that of each token. */
type Tokens = Readonly<{ texts: readonly string[]; lines: readonly number[] }>;

/** Finds functions in the source files that a program names. They tell which of the functions in one piece of machine code was edited. */
export class SourceTexts {
  /** The source files, as the program names them. */
  readonly names: readonly string[];
  readonly #paths: ReadonlyMap<string, string>;
  readonly #builtMs: number;
  readonly #files = new Map<string, Set<string>>();
  readonly #tokens = new Map<string, Tokens>();

  /** A file that was written after `builtMs` is not the source of this build. `folders`: as for `sourceFiles`. */
  constructor(builtMs: number, names: readonly string[], folders: readonly string[]) {
    this.names = names;
    this.#paths = sourceFiles(names, folders);
    this.#builtMs = builtMs;
  }

  /** The function has code from this file. */
  note(name: string, path: string): void {
    this.#files.set(name, (this.#files.get(name) ?? new Set<string>()).add(path));
  }

  /** The files that `of` and `linesOf` have looked into. */
  get paths(): readonly string[] {
    return [...this.#tokens].flatMap(([file, { texts }]) => (texts.length > 0 ? (this.#paths.get(file) ?? []) : []));
  }

  /** The text of a function and its overloads, without comments and layout; null: it was not found. */
  of(name: string): string | null {
    const texts = [...(this.#files.get(name) ?? [])].flatMap((file) => {
      const tokens = this.#tokensOf(file).texts;
      return definitions(tokens, name, file.endsWith('.go')).map(([from, to]) => tokens.slice(from, to).join(' '));
    });
    return texts.length === 0 ? null : texts.toSorted().join('\n');
  }

  /** None: the file was not found. */
  linesOf(file: string): readonly SourceLine[] {
    const { texts, lines } = this.#tokensOf(file);
    return Array.from(
      Map.groupBy(texts, (_, at) => lines[at] ?? 0),
      ([line, tokens]) => ({
        line,
        text: tokens.join(' '),
        shape: tokens.map((token) => (/^["'`]/.test(token) ? '""' : token)).join(' '),
      }),
    );
  }

  /** Whether both builds still have a file, and its texts differ. */
  differs(file: string, other: SourceTexts, otherFile: string): boolean {
    if (this.#paths.get(file) === other.#paths.get(otherFile)) return false;
    const [own, others] = [this.#read(file), other.#read(otherFile)];
    return own !== null && others !== null && own !== others;
  }

  #tokensOf(file: string): Tokens {
    const tokens = this.#tokens.get(file) ?? tokensOf(this.#read(file) ?? '');
    this.#tokens.set(file, tokens);
    return tokens;
  }

  #read(file: string): string | null {
    const path = this.#paths.get(file) ?? '';
    return orElse(() => {
      const status = statSync(path);
      const isSource = status.isFile() && status.size <= fileBytesMax && status.mtimeMs <= this.#builtMs;
      return isSource ? readFileSync(path, 'latin1') : null;
    }, null);
  }
}

function tokensOf(source: string): Tokens {
  const [texts, lines]: [string[], number[]] = [[], []];
  let line = 1;
  for (const token of source.match(commentOrToken) ?? []) {
    if (!/^(?:\/[/*]|\n)/.test(token)) {
      texts.push(token);
      lines.push(line);
    }
    if (token.includes('\n')) line += token.split('\n').length - 1;
  }
  return { texts, lines };
}

/** The ranges of their tokens. */
function definitions(tokens: readonly string[], name: string, isGo: boolean): readonly (readonly [number, number])[] {
  const [last, owner = ''] = (name.match(/\w+/g) ?? []).toReversed();
  const found: [number, number][] = [];
  for (let at = tokens.indexOf(last ?? ''); at >= 0; at = tokens.indexOf(last ?? '', at + 1)) {
    const head = tokens.slice(Math.max(0, at - 12), at).join(' ');
    const isNamed = isGo
      ? new RegExp(String.raw`\bfunc(?: \([^()]*\b${owner}\b[^()]*\))?$`).test(head)
      : tokens[at + 1] === '(' || last === 'operator';
    const end = isNamed ? bodyEnd(tokens, at) : null;
    if (end !== null) found.push([at, end]);
  }
  return found;
}

/** Null: no body follows the name, so this is a call or a declaration. */
function bodyEnd(tokens: readonly string[], start: number): number | null {
  for (let [at, depth, isBody] = [start, 0, false]; at < tokens.length; at++) {
    const token = tokens[at];
    if (depth === 0 && token === '{') isBody = !['struct', 'interface'].includes(tokens[at - 1] ?? '');
    depth += Number(token === '(' || token === '{') - Number(token === ')' || token === '}');
    if (depth < 0 || (depth === 0 && (token === ';' || token === '#'))) return null;
    if (depth === 0 && isBody) return at;
  }
  return null;
}
