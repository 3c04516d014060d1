import { commandWords } from '#foundation';

/** A `ballotproof` command line in a document or a help text. */
export type DocumentedCommand = Readonly<{
  file: string;
  line: number;
  /** The arguments after `ballotproof`, as a shell passes them. */
  argv: readonly string[];
  /** Whether a trailing comment says that the command is refused. */
  isRefused: boolean;
}>;

/**
 * Every command line in a text: a whole line (also after `$`, `Example:` or `Reproduce:`) and inline code. A sample of
 * output that leaves out a part of its command has none.
 * `npm start -- …` counts as `ballotproof run register …`.
 */
export function documentedCommands(file: string, text: string): DocumentedCommand[] {
  return text.split('\n').flatMap((content, index) => {
    const own = /^\s*(?:\$ |Example: |Reproduce: (?!.*…))?((?:npx |npm start|ballotproof ).*)$/.exec(content)?.[1];
    const inline = Array.from(
      content.matchAll(/`((?:npx )?ballotproof [^`]+|npm start[^`]*)`/g),
      ([, code = '']) => code,
    );
    return [...(own === undefined ? [] : [own]), ...inline].flatMap((command) => {
      const words = shellWords(command);
      const argv = argumentsOf(words.before);
      return argv === null ? [] : [{ file, line: index + 1, argv, isRefused: /\brefused\b/.test(words.comment) }];
    });
  });
}

/** The arguments after the program's name; null for another program. */
function argumentsOf(words: readonly string[]): readonly string[] | null {
  if (words[0] === 'npm' && words[1] === 'start') return ['run', 'register', ...words.slice(3)];
  const command = words[0] === 'npx' ? words.slice(1) : words;
  return command[0] === 'ballotproof' ? command.slice(1) : null;
}

/** Splits words like a shell, up to a redirection, a comment, or a backslash that continues the line. */
function shellWords(command: string): Readonly<{ before: readonly string[]; comment: string }> {
  const [, before = '', comment = ''] = /^((?:'[^']*'|"[^"]*"|[^'"#>]|(?<=\S)#)*)(.*)$/.exec(command) ?? [];
  return { before: commandWords(before.replace(/ \\$/, '')), comment };
}
