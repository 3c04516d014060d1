import { parseDocument, visit } from 'yaml';

/** `code`: the text without comments. `words`: those that may name a file. */
export type NamedWords = Readonly<{ code: string; words: readonly string[] }>;

const quoted = String.raw`"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`;
const tripleQuoted = String.raw`"""[^]*?"""|'''[^]*?'''`;
/** The first group is a comment, and any other match is a string. A string of Python that is a statement is a comment. */
const tokens = {
  js: new RegExp(String.raw`(\/\/.*|\/\*[^]*?\*\/|^#!.*)|${quoted}|\x60(?:\\[^]|[^\x60\\])*\x60`, 'gm'),
  py: new RegExp(
    String.raw`(#.*|(?<=^[ \t]*[rR]?)(?<![(\[,=+\\]\s*[rR]?)(?:${tripleQuoted}))|${tripleQuoted}|${quoted}`,
    'gm',
  ),
  rb: new RegExp(String.raw`(#.*|^=begin[^]*?^=end)|${quoted}|\x60[^\x60]*\x60`, 'gm'),
  sh: new RegExp(String.raw`((?<=^|[\s;])#.*)|${quoted}`, 'gm'),
} as const;

/** The words with which a file can name others: values in YAML, commands in a shell script, and strings and imports in a program. */
export function namedWords(path: string, text: string): NamedWords {
  if (/\.ya?ml$/.test(path)) return { code: text, words: yamlValues(text).flatMap(commandWords) };
  const language = languageOf(path, text);
  if (language === null) return { code: '', words: [] };
  if (language === 'sh') return { code: text, words: commandWords(text) };
  const code = withoutComments(text, tokens[language]);
  const strings = Array.from(code.matchAll(tokens[language]), ([string]) => string.replaceAll(/^["'`]+|["'`]+$/g, ''));
  // A string with spaces may be a message, such as "never commit .env".
  const inStrings = strings.flatMap((string) =>
    commandWords(string).filter((word) => !/\s/.test(string) || !/(?:^|\/)\.[^./]/.test(word)),
  );
  return { code, words: [...inStrings, ...(language === 'py' ? pythonImports(code) : [])] };
}

function languageOf(path: string, text: string): keyof typeof tokens | null {
  const program = /^#!.*/.exec(text)?.[0] ?? '';
  if (/\.(?:json|[cm]?[jt]s)$/.test(path) || /\b(?:node|deno|bun|zx)\b/.test(program)) return 'js';
  if (path.endsWith('.py') || program.includes('python')) return 'py';
  if (path.endsWith('.rb') || program.includes('ruby')) return 'rb';
  return path.endsWith('.sh') || program !== '' ? 'sh' : null;
}

function withoutComments(text: string, token: RegExp): string {
  return text.replaceAll(token, (all, comment?: string) => (comment === undefined ? all : ''));
}

function commandWords(script: string): readonly string[] {
  return withoutComments(script, tokens.sh).match(/[\w@./+-]+/g) ?? [];
}

function yamlValues(text: string): readonly string[] {
  const values: string[] = [];
  visit(parseDocument(text), { Scalar: (place, { value }) => void (place !== 'key' && values.push(String(value))) });
  return values;
}

/** The files that the imports may load. */
function pythonImports(code: string): readonly string[] {
  const imports = code.matchAll(
    /(?:^|[;:])[ \t]*(?:from[ \t]+([\w.]+)[ \t]+)?import\b([ \t]*\([^)]*\)|.*)|import_module\(["']([\w.]+)/gm,
  );
  return Array.from(imports).flatMap(([, from = '', list = '', loaded = '']) =>
    [from, loaded, ...(list.match(/[\w.]+/g) ?? []).map((name) => `${from}.${name}`)].flatMap((name) => {
      const parts = name.split('.').filter((part) => part !== '');
      const up = '../'.repeat(Math.max(0, (/^\.*/.exec(from)?.[0].length ?? 0) - 1));
      return parts.flatMap((_, at) =>
        ['.py', '/__init__.py'].map((end) => up + parts.slice(0, at + 1).join('/') + end),
      );
    }),
  );
}
