import { type DocumentedDefinition, documentedDefinitions } from './documented-definitions.ts';

/** What a page asks its reader to do. */
export type Step = SavedFile | Script;

export type SavedFile = Readonly<{ kind: 'file'; name: string; text: string }>;

/** A code block of shell commands. */
export type Script = Readonly<{
  kind: 'script';
  /** The page and the line. */
  place: string;
  commands: readonly ShownCommand[];
  /** The `text` block directly after it; null: there is none. */
  output: string | null;
  /** Whether `<!-- not run: REASON -->` stands before it. */
  isNotRun: boolean;
  /** Whether `<!-- output varies: REASON -->` stands before it. */
  isVarying: boolean;
  /** `exact` if `<!-- exact numbers -->` stands before it. */
  numbers: 'alike' | 'exact';
  /** The complete definition that these commands start; null: none. */
  definition: DocumentedDefinition | null;
}>;

/** `status`: the exit status that its comment announces. */
export type ShownCommand = Readonly<{ command: string; status: number }>;

/** `before`: the text between the previous code block and this one. */
export type CodeBlock = Readonly<{ line: number; language: string; code: string; before: string }>;

/** The files to save and the commands to type, in the order of a page. */
export function documentedSteps(page: string, content: string): readonly Step[] {
  const definitions = documentedDefinitions(page, content).filter(({ isComplete }) => isComplete);
  const definitionAt = (block: CodeBlock | undefined): DocumentedDefinition | null =>
    definitions.find(({ place, file }) => file !== null && place === `${page}:${block?.line}`) ?? null;

  return codeBlocks(content).flatMap((block, at, blocks): readonly Step[] => {
    const { line, language, code, before } = block;
    const name = /Save (?:this|it)(?: \w+)? as\s`([^`]+)`/.exec(before)?.[1] ?? definitionAt(block)?.file ?? null;
    if (name !== null && language !== '') return [{ kind: 'file', name, text: code }];
    if (language !== '' || !shellCommand.test(code)) return [];
    const next = blocks[at + 1];
    const comments = /(?:<!--.*-->\s*)*$/.exec(before)?.[0] ?? '';
    return [
      {
        kind: 'script',
        place: `${page}:${line}`,
        commands: commandsOf(code),
        output: next?.language === 'text' && next.before.trim() === '' ? next.code : null,
        isNotRun: /<!-- not run: \S/.test(comments),
        isVarying: /<!-- output varies: \S/.test(comments),
        numbers: comments.includes('<!-- exact numbers -->') ? 'exact' : 'alike',
        definition: definitionAt(blocks[at - 1]),
      },
    ];
  });
}

export function codeBlocks(content: string): readonly CodeBlock[] {
  let end = 0;
  return Array.from(content.matchAll(/^( *)```(\w*)\n([^]*?)^\1```$/gm), (match) => {
    const [whole, indent = '', language = '', code = ''] = match;
    const before = content.slice(end, match.index);
    end = match.index + whole.length;
    const line = content.slice(0, match.index).split('\n').length;
    return { line, language, code: code.replaceAll(new RegExp(`^${indent}`, 'gm'), ''), before };
  });
}

/** Other blocks without a language hold formulas, drawings or the forms of an option. */
const shellCommand =
  /^(?:[A-Z_]+=\S* )*(?:npx|npm|node|python3|docker|git init|cc|cd|cp|cat|echo|export|grep|head|ls|mkdir|sed|tail) /;

/** A command is a line, with the lines that continue it after `\`, or with its here-document. */
function commandsOf(code: string): readonly ShownCommand[] {
  const texts = code.replaceAll(/\\\n\s*/g, '').match(/^.*<<'?(\w+)'?.*\n[^]*?^\1$|^[^#\n].*/gm) ?? [];
  return texts.map((text) => {
    const [command = '', comment = ''] = text.includes('\n') ? [text] : text.split(/ +# /);
    return { command, status: statusOf(comment) };
  });
}

function statusOf(comment: string): number {
  const named = /\bexit status (\d+)/.exec(comment)?.[1];
  if (named !== undefined) return Number(named);
  if (/\b(?:INVALID|UNSAFE)\b/.test(comment)) return 1;
  if (/\bUNKNOWN\b/.test(comment)) return 2;
  return /\brefused\b/.test(comment) ? 254 : 0;
}
