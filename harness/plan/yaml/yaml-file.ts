import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type Pair,
  Parser,
  parseDocument,
  visit,
  type YAMLError,
  type YAMLMap,
} from 'yaml';
import { UsageError, warnOnce } from '#foundation';
import { type InvisibleCharacter, invisibleCharacters } from './invisible-characters.ts';

/** Far more than any definition or suite needs. The parser needs seconds for a much deeper file, and then overflows the stack. */
const depthMax = 100;

/** A parsed YAML or JSON file. Resolves aliases and merge keys. */
export class YamlFile {
  readonly #path: string;
  readonly #lines = new LineCounter();
  readonly #document: Document;
  /** The node that each alias names. */
  readonly #targets = new Map<unknown, unknown>();
  readonly #pairs = new Map<YAMLMap, ReadonlyMap<string, Pair>>();
  readonly #plain = new Map<unknown, object>();
  readonly #invisible: readonly InvisibleCharacter[];

  /** @throws UsageError if the text is not YAML */
  constructor(path: string, given: string) {
    // A carriage return alone ends a line in YAML, but not in the parser.
    const text = given.replaceAll(/\r(?!\n)/g, '\n');
    this.#path = path;
    refuseDeepNesting(path, text);
    this.#document = parseDocument(text, { lineCounter: this.#lines, prettyErrors: false, merge: false });
    const { errors } = this.#document;
    // A tab causes other errors too.
    const error = errors.find(({ code }) => code === 'TAB_AS_INDENT') ?? errors[0];
    this.#invisible = invisibleCharacters(text, this.#document);
    // In a key, such a character can change the nesting without any error.
    const inKey = this.#invisible.find(({ within }) => within === 'key');
    if (inKey !== undefined) throw new UsageError(`${this.placeOf(inKey.offset)}: ${this.#columnHas(inKey)}`);
    const fence = error === undefined ? -1 : text.search(/^```/m);
    if (fence !== -1) throw this.error(fence, 'this line is a code fence of Markdown; remove it.');
    if (error !== undefined) throw this.error(error.pos[0], sentenceOf(error));
    this.#findTargets();
  }

  get contents(): unknown {
    return this.#document.contents;
  }

  /** The file and the line of this position in the text. */
  placeOf(offset: number): string {
    return `${this.#path}:${this.#lines.linePos(offset).line}`;
  }

  /** It also names an invisible character that may be the cause, because the user cannot see it. */
  error(offset: number, message: string): UsageError {
    const place = this.placeOf(offset);
    const suspect =
      this.#invisible.find((each) => this.placeOf(each.offset) === place) ??
      this.#invisible.find(({ within }) => within === 'bare');
    const hint =
      suspect === undefined ? '' : ` In line ${this.#lines.linePos(suspect.offset).line}, ${this.#columnHas(suspect)}`;
    return new UsageError(`${place}: ${message}${hint}`);
  }

  /** A value with an invisible character may be meant, but a command with one fails in a way that is hard to understand. */
  warnOfInvisible(): void {
    const first = this.#invisible.find(({ within }) => within === 'bare');
    if (first !== undefined)
      warnOnce(this.placeOf(first.offset), `${this.#columnHas(first)} If it is meant, quote the value.`);
  }

  #columnHas({ offset, words }: InvisibleCharacter): string {
    return `column ${this.#lines.linePos(offset).col} has ${words}`;
  }

  /** The node itself, or the node that it is an alias of. */
  resolved(node: unknown): unknown {
    return this.#targets.get(node) ?? node;
  }

  /**
   * A node as objects, arrays and strings. Scalars are read as they are written, so version 3.10 does not become 3.1. Each node is
   * converted once, however many aliases it has.
   */
  plain(alias: unknown): unknown {
    const node = this.resolved(alias);
    if (isScalar(node) && node.value !== null) return typeof node.value === 'string' ? node.value.trim() : node.source;
    if (!isMap(node) && !isSeq(node)) return null;
    if (this.#plain.has(node)) return this.#plain.get(node);
    const made = isMap(node) ? (Object.create(null) as object) : [];
    this.#plain.set(node, made);
    if (isMap(node)) for (const [key, { value }] of this.pairsOf(node)) Reflect.set(made, key, this.plain(value));
    else for (const [index, item] of node.items.entries()) Reflect.set(made, index, this.plain(item));
    return made;
  }

  /** The pairs of a map by key, with those that `<<` merges. The map's own keys win, then the first merged map. @throws UsageError */
  pairsOf(map: YAMLMap, depth = 0): ReadonlyMap<string, Pair> {
    const known = this.#pairs.get(map);
    if (known !== undefined) return known;
    const pairs = new Map<string, Pair>();
    for (const pair of map.items) {
      const key = this.resolved(pair.key);
      const name = isScalar(key) ? String(key.source ?? key.value) : String(key);
      if (name !== '<<') pairs.set(name, pair);
      else for (const [merged, its] of this.#merged(pair, depth)) if (!pairs.has(merged)) pairs.set(merged, its);
    }
    this.#pairs.set(map, pairs);
    return pairs;
  }

  #merged({ key, value }: Pair, depth: number): readonly (readonly [string, Pair])[] {
    const offset = startOf(key) ?? 0;
    if (depth > depthMax) throw this.error(offset, `"<<" merges a map into itself, or more than ${depthMax} levels.`);
    const sources = this.resolved(value);
    return (isSeq(sources) ? sources.items : [sources]).flatMap((source) => {
      const map = this.resolved(source);
      if (isMap(map)) return [...this.pairsOf(map, depth + 1)];
      throw this.error(offset, '"<<" takes a map or a list of maps, such as "<<: *defaults".');
    });
  }

  #findTargets(): void {
    const anchors = new Map<string, unknown>();
    visit(this.#document, {
      Node: (_key, node) => {
        if (isAlias(node)) {
          const { source } = node;
          const why = `*${source} has no anchor &${source} before it. Quote any string that begins with "*".`;
          if (!anchors.has(source)) throw this.error(startOf(node) ?? 0, why);
          this.#targets.set(node, anchors.get(source));
        } else if (node.anchor !== undefined) anchors.set(node.anchor, node);
      },
    });
  }
}

/** The position of a node in the text of its file. */
export function startOf(node: unknown): number | undefined {
  if (typeof node !== 'object' || node === null || !('range' in node) || !Array.isArray(node.range)) return undefined;
  const [start] = node.range as readonly unknown[];
  return typeof start === 'number' ? start : undefined;
}

/** Stops at the first token that is too deep. */
function refuseDeepNesting(path: string, text: string): void {
  const parser = new Parser();
  for (const token of new Lexer().lex(text)) {
    Array.from(parser.next(token));
    if (parser.stack.length <= depthMax) continue;
    const line = text.slice(0, parser.offset).split('\n').length;
    throw new UsageError(`${path}:${line}: the file is nested more than ${depthMax} levels deep.`);
  }
}

function sentenceOf({ code, message }: YAMLError): string {
  if (code === 'MULTIPLE_DOCS') return 'a second document begins here; remove this "---".';
  if (code === 'TAB_AS_INDENT') return 'this line is indented with a tab; use spaces.';
  const hint = /mapping/i.test(message) ? ' Quote any string that contains ": " or " #".' : '';
  return `${message.replaceAll(/\s+/g, ' ').replace(/\.?$/, '.')}${hint}`;
}
