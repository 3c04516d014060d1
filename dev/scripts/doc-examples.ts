/** A TypeScript example in a doc comment or a document. It runs as written. */
export type Example = Readonly<{
  file: string;
  /** The line of the file where the code begins. */
  line: number;
  code: string;
  /** The expected output, line by line: the text after `// →` on each `console.log` line. */
  prints: readonly string[];
}>;

/**
 * The blocks between ```` ```ts ```` and ```` ``` ```` in a Markdown document or in the doc comments of a source file.
 */
export function examplesOf(file: string, text: string): Example[] {
  const lines = text.split('\n').map((line) => (file.endsWith('.md') ? line : lineOfComment(line)));
  const examples: Example[] = [];
  for (let at = 0; at < lines.length; at += 1) {
    if (lines[at] !== '```ts') continue;
    const end = lines.indexOf('```', at);
    if (end < 0) throw new Error(`${file}:${at + 1}: the example is not closed`);
    const code = lines.slice(at + 1, end).map((line) => line ?? '');
    const prints = code.flatMap((line) => /\/\/ → (.*)$/.exec(line)?.[1] ?? []);
    examples.push({ file, line: at + 2, code: code.join('\n'), prints });
    at = end;
  }
  return examples;
}

/** The text of a line in a doc comment. null: the line is not part of one. */
function lineOfComment(line: string): string | null {
  return /^ *\* ?(.*)$/.exec(line)?.[1] ?? null;
}

/** An exported function or class, and whether its doc comment has an example. */
export type ExportedFunction = Readonly<{ name: string; hasExample: boolean }>;

/** The exported functions and classes of a source file, except errors, which users do not construct. */
export function exportedFunctions(text: string): ExportedFunction[] {
  const pattern =
    /(?<comment>\/\*\*(?:(?!\*\/)[^])*\*\/\n)?^export (?:async )?(?:function|class)\*? (?<name>\w+)(?<heritage>[^{(]*)/gm;
  return [...text.matchAll(pattern)]
    .filter(({ groups }) => !groups?.['heritage']?.includes('extends Error'))
    .map(({ groups }) => ({
      name: groups?.['name'] ?? '',
      hasExample: groups?.['comment']?.includes('```ts') ?? false,
    }));
}

/** The names that an index file re-exports, without types. A star stands for all. */
export function reExports(face: string): Readonly<{ names: readonly string[]; from: string }>[] {
  const pattern = /^export (?:\{(?<names>[^}]*)\}|\*) from '(?<from>[^']+)';/gm;
  return [...face.matchAll(pattern)].map(({ groups }) => ({
    names: (groups?.['names'] ?? '*')
      .split(',')
      .map((name) => name.trim())
      .filter((name) => name !== '' && !name.startsWith('type ')),
    from: groups?.['from'] ?? '',
  }));
}
