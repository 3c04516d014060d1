import type { Command, Help } from 'commander';
import { builtInHeading } from './help-texts.ts';

/** The parts of a help that commander does not know. Examples leave out the name of the program. */
export type HelpPage = Readonly<{
  /** The command tests only the built-in node. */
  testsBuiltIn?: true;
  /**
   * The arguments, options and commands that `--help` shows, each with shorter words or `true` (default: all that are not under
   * `builtInHeading` or in `rare`).
   */
  usual?: Readonly<Record<string, string | true>>;
  rare?: readonly string[];
  /** Paragraphs for both helps. */
  notes?: readonly string[];
  /** Paragraphs for `--help-all`. */
  details?: readonly string[];
  statuses?: string;
  /** Lines that work when they are pasted together. */
  example: readonly string[];
  /** What the example needs, such as `with etcd installed`. */
  condition?: string;
  /** Examples for `--help-all`. */
  moreExamples?: readonly string[];
}>;

type Entry = Readonly<{ heading: string; name: string; term: string; words: string; usualValue?: unknown }>;

const widthMax = 100;

/** Gives a command two helps: `--help` fits one screen, and `--help-all` has everything. */
export function withHelp(command: Command, page: HelpPage): Command {
  return command.configureHelp({ formatHelp: (_command, help) => helpText(command, page, help) });
}

function helpText(command: Command, page: HelpPage, help: Help): string {
  const { testsBuiltIn, notes = [], details = [], statuses, example, condition, moreExamples = [] } = page;
  const isAll = command.optsWithGlobals<{ helpAll?: true }>().helpAll === true;
  const width = Math.min(help.helpWidth ?? widthMax, widthMax);
  help.helpWidth = width;
  const all = entriesOf(command, help);
  const shown = isAll ? all : all.flatMap((entry) => usualEntry(entry, page));
  const left = all.filter(({ name }) => name !== 'help' && !shown.some((entry) => entry.name === name));
  const usage = left.reduce((text, { name }) => text.replace(` [${name}]`, ''), help.commandUsage(command));
  const wrapped = (texts: readonly string[]): string => texts.map((text) => help.boxWrap(text, width)).join('\n');
  const description = command.description().replace(/^./, (letter) => letter.toUpperCase());
  const blocks = [
    wrapped([
      ...(testsBuiltIn === true ? ['This command tests the built-in node, not your system.'] : []),
      `Usage: ${usage}`,
      description.replace(/\.?$/, '.'),
    ]),
    ...groups(shown, help),
    ...(isAll ? [...notes, ...details].map((text) => wrapped([text])) : []),
    wrapped([
      ...(isAll ? [] : notes),
      ...(!isAll && left.length + details.length > 0 ? [pointer(left)] : []),
      // No line ends between a status and its meaning.
      ...(statuses === undefined ? [] : [`Exit status: ${statuses.replaceAll(/(?<=\d) /g, '\0')}.`]),
    ]).replaceAll('\0', ' '),
    isAll && moreExamples.length > 0 ? commandLines('Other examples:', moreExamples) : '',
    commandLines(condition === undefined ? 'Example:' : `Example, ${condition}:`, example),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

/** A command lists its own options. If its parent takes options too, it also lists all that it inherits. */
function entriesOf(command: Command, help: Help): readonly Entry[] {
  const { parent } = command;
  const inherited = parent?.parent && parent.options.length > 0 ? [...parent.options, ...parent.parent.options] : [];
  return [
    ...help.visibleArguments(command).map((argument) => ({
      heading: 'Arguments:',
      name: argument.name(),
      term: argument.name(),
      words: argument.description,
    })),
    ...help.visibleCommands(command).map((child) => ({
      heading: child.helpGroup() || 'Commands:',
      name: child.name(),
      term: child.name(),
      words: child.summary() || child.description(),
    })),
    ...[...command.options, ...inherited].map((option) => ({
      heading: option.helpGroupHeading ?? 'Options:',
      name: option.long ?? option.flags,
      term: option.flags,
      words: option.description,
      usualValue: option.defaultValue,
    })),
  ];
}

function usualEntry(entry: Entry, { usual, rare = [] }: HelpPage): readonly Entry[] {
  const isRare = entry.heading === builtInHeading || entry.name === 'help' || rare.includes(entry.name);
  const words = usual === undefined ? !isRare : (usual[entry.name] ?? false);
  if (typeof words === 'string') return [{ ...entry, words }];
  return words ? [entry] : [];
}

function groups(entries: readonly Entry[], help: Help): readonly string[] {
  const termWidth = Math.max(...entries.map(({ term }) => term.length));
  const line = ({ term, words, usualValue }: Entry): string =>
    help.formatItem(
      term,
      termWidth,
      typeof usualValue === 'string' ? `${words} (default: ${usualValue})` : words,
      help,
    );
  return [...Map.groupBy(entries, ({ heading }) => heading)]
    .toSorted(([one], [other]) => Number(one === builtInHeading) - Number(other === builtInHeading))
    .map(([heading, members]) => [heading, ...members.map(line)].join('\n'));
}

function pointer(left: readonly Entry[]): string {
  if (left.some(({ heading }) => heading === builtInHeading))
    return '--help-all shows the rest, also for the built-in node.';
  return left.length > 0 ? '--help-all shows all options.' : '--help-all explains more.';
}

function commandLines(heading: string, lines: readonly string[]): string {
  return [heading, ...lines.map((line) => `  npx ballotproof ${line}`)].join('\n');
}
