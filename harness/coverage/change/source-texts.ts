import { readFileSync, statSync } from 'node:fs';
import { orElse } from '#foundation';

const fileBytesMax = 16 * 2 ** 20;
const commentOrToken = /\/\/.*|\/\*[^]*?\*\/|"(?:\\[^]|[^"\\\n])*"|'(?:\\.|[^'\\\n])+'|`[^`]*`|\w+|\S/g;

/** Finds functions in the source files that a program names. They tell which of the functions in one piece of machine code was edited. */
export class SourceTexts {
  readonly #builtMs: number;
  readonly #files = new Map<string, Set<string>>();
  readonly #tokens = new Map<string, readonly string[]>();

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
    return [...this.#tokens].flatMap(([path, tokens]) => (tokens.length > 0 ? path : []));
  }

  /** The text of a function and its overloads, without comments and layout; null: it was not found. */
  of(name: string): string | null {
    const texts = [...(this.#files.get(name) ?? [])].flatMap((path) => {
      const tokens = this.#tokens.get(path) ?? orElse(() => this.#read(path), []);
      this.#tokens.set(path, tokens);
      return definitions(tokens, name, path.endsWith('.go'));
    });
    return texts.length === 0 ? null : texts.toSorted().join('\n');
  }

  #read(path: string): readonly string[] {
    const status = statSync(path);
    if (!path.startsWith('/') || !status.isFile() || status.size > fileBytesMax || status.mtimeMs > this.#builtMs)
      return [];
    return (readFileSync(path, 'latin1').match(commentOrToken) ?? []).filter((token) => !/^\/[/*]/.test(token));
  }
}

function definitions(tokens: readonly string[], name: string, isGo: boolean): readonly string[] {
  const [last, owner = ''] = (name.match(/\w+/g) ?? []).toReversed();
  const found: string[] = [];
  for (let at = tokens.indexOf(last ?? ''); at >= 0; at = tokens.indexOf(last ?? '', at + 1)) {
    const head = tokens.slice(Math.max(0, at - 12), at).join(' ');
    const isNamed = isGo
      ? new RegExp(String.raw`\bfunc(?: \([^()]*\b${owner}\b[^()]*\))?$`).test(head)
      : tokens[at + 1] === '(';
    const end = isNamed ? bodyEnd(tokens, at) : null;
    if (end !== null) found.push(tokens.slice(at, end).join(' '));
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
