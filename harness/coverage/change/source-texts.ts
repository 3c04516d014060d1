import { readFileSync, statSync } from 'node:fs';
import { orElse } from '#foundation';

const fileBytesMax = 16 * 2 ** 20;
const commentOrToken = /\/\/.*|\/\*[^]*?\*\/|"(?:\\[^]|[^"\\\n])*"|'(?:\\.|[^'\\\n])+'|`[^`]*`|\w+|\S|\n/g;

/** A line of a function, without comments and spaces. */
export type SourceLine = Readonly<{ file: string; line: number; text: string }>;

/** `lines`: that of each token. */
type Tokens = Readonly<{ texts: readonly string[]; lines: readonly number[] }>;

const noTokens: Tokens = { texts: [], lines: [] };

/** Finds functions in the source files that a program names. They tell which of the functions in one piece of machine code was edited. */
export class SourceTexts {
  readonly #builtMs: number;
  readonly #files = new Map<string, Set<string>>();
  readonly #tokens = new Map<string, Tokens>();

  /** A file that was written after `builtMs` is not the source of this build. */
  constructor(builtMs: number) {
    this.#builtMs = builtMs;
  }

  /** The function has code from this file. */
  note(name: string, path: string): void {
    this.#files.set(name, (this.#files.get(name) ?? new Set<string>()).add(path));
  }

  /** The files that `of` has looked into. */
  get paths(): readonly string[] {
    return [...this.#tokens].flatMap(([path, tokens]) => (tokens.texts.length > 0 ? path : []));
  }

  /** The text of a function and its overloads, without comments and layout; null: it was not found. */
  of(name: string): string | null {
    const texts = this.#definitions(name).map(({ texts }) => texts.join(' '));
    return texts.length === 0 ? null : texts.toSorted().join('\n');
  }

  /** The same, line by line. None: it was not found. */
  linesOf(name: string): readonly SourceLine[] {
    return this.#definitions(name).flatMap(({ file, texts, lines }) =>
      Array.from(
        Map.groupBy(texts, (_, at) => lines[at] ?? 0),
        ([line, tokens]) => ({ file, line, text: tokens.join(' ') }),
      ),
    );
  }

  #definitions(name: string): readonly (Tokens & Readonly<{ file: string }>)[] {
    return [...(this.#files.get(name) ?? [])].flatMap((file) => {
      const tokens = this.#tokens.get(file) ?? orElse(() => this.#read(file), noTokens);
      this.#tokens.set(file, tokens);
      return definitions(tokens.texts, name, file.endsWith('.go')).map(([from, to]) => ({
        file,
        texts: tokens.texts.slice(from, to),
        lines: tokens.lines.slice(from, to),
      }));
    });
  }

  #read(path: string): Tokens {
    const status = statSync(path);
    if (!path.startsWith('/') || !status.isFile() || status.size > fileBytesMax || status.mtimeMs > this.#builtMs)
      return noTokens;
    const [texts, lines]: [string[], number[]] = [[], []];
    let line = 1;
    for (const token of readFileSync(path, 'latin1').match(commentOrToken) ?? []) {
      if (!/^(?:\/[/*]|\n)/.test(token)) {
        texts.push(token);
        lines.push(line);
      }
      if (token.includes('\n')) line += token.split('\n').length - 1;
    }
    return { texts, lines };
  }
}

/** The ranges of their tokens. */
function definitions(tokens: readonly string[], name: string, isGo: boolean): readonly (readonly [number, number])[] {
  const [last, owner = ''] = (name.match(/\w+/g) ?? []).toReversed();
  const found: [number, number][] = [];
  for (let at = tokens.indexOf(last ?? ''); at >= 0; at = tokens.indexOf(last ?? '', at + 1)) {
    const head = tokens.slice(Math.max(0, at - 12), at).join(' ');
    const isNamed = isGo
      ? new RegExp(String.raw`\bfunc(?: \([^()]*\b${owner}\b[^()]*\))?$`).test(head)
      : tokens[at + 1] === '(';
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
