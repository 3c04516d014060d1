import { clusterHelp, jsonHelp, sizesNote, storeDefault, storeHelp, unitsHelp } from '../help-texts.ts';
import type { Helps } from './all-helps.ts';

type Help = Pick<Helps, 'name' | 'full'>;

/** An option with its description, which may go on in further lines. */
const option = /^ {2}(--[\w-]+).*\n(?: {4,}\S.*\n)*/gm;
/** An argument or a subcommand with its description. */
const namedEntry = /^ {2}([a-z]+) {2,}(\S.*\n(?: {4,}\S.*\n)*)/gm;
const otherExamples = /^Other examples:\n(?: .*\n)*/m;
const emptyGroup = /^\S.*:\n(?=\n)/gm;

/** Notes that many helps have. The page has them once, at its top. */
const commonNotes = [
  'Exit status: 0 valid, 1 invalid, 2 unknown, 254 wrong usage, 255 internal error.',
  unitsHelp,
  sizesNote,
  clusterHelp,
];

/** Options that most commands describe like this. The page has them at its top too. */
const commonOptions = [`--store <dir> ${storeHelp} (default: ${storeDefault})`, `--json ${jsonHelp}`];

/** These commands verify the protocol of the built-in node, so their helps are among the pages for contributors. */
const isForContributors = ({ name }: Help): boolean => ['explore', 'mutants'].includes(name);

const generated = '<!-- "npm run docs:generate" writes this page from the help texts. Do not edit it. -->';

/** The text of docs/reference/commands.md. An option that several commands describe alike is described under the first. */
export function commandsPage(helps: readonly Help[]): string {
  const shown = helps.filter((help) => help.name !== 'help' && !isForContributors(help));
  const owners = new Map<string, string>();
  const names = shown.map(({ name }) => name);
  return `# Commands and options

${generated}

This page has what \`--help-all\` prints for each command, with one example each. A shared option is described only once, but a hunt may draw
its value in place of the default of \`run\`. The options of all commands are under ${link('')}. These notes apply unless a command says otherwise:

${commonNotes.map((note) => `- ${note}`).join('\n')}
${commonOptions.map((words) => `- ${words.replace(/^\S+(?: <\w+>)?/, '`$&`:')}.`).join('\n')}

The commands are ${shown.flatMap(({ name }) => (name === '' ? [] : link(name))).join(', ')}.
For \`explore\` and \`mutants\`, which verify the built-in node, use \`--help-all\`.

${shown.map((help) => section(help, owners, names)).join('\n')}`;
}

/** The text of docs/contributing/protocol-commands.md. */
export function protocolCommandsPage(helps: readonly Help[]): string {
  const sections = helps.filter(isForContributors).map((help) => section(help, new Map()));
  return `# Commands that verify the protocol

${generated}

The notes at the top of [Commands](../reference/commands.md) apply here too.

${sections.join('\n')}`;
}

/** `owners` has the command under which each option was described. It gains the options and arguments that are new in this help. `names`: all commands. */
function section({ name, full }: Help, owners: Map<string, string>, names: readonly string[] = []): string {
  const shared = new Map<string, readonly string[]>();
  const common: string[] = [];
  const own = full.replaceAll(option, (entry, flag: string) => {
    const words = entry.replaceAll(/\s+/g, ' ');
    if (commonOptions.includes(words.trim())) {
      common.push(`\`${flag}\``);
      return '';
    }
    const owner = owners.get(words);
    if (owner !== undefined) {
      shared.set(owner, [...(shared.get(owner) ?? []), `\`${flag}\``]);
      return '';
    }
    owners.set(words, name);
    // "hunt" repeats the options of "run" without their defaults, because it draws their values.
    if (name === 'run') owners.set(words.replace(/\(default: .*/, ''), name);
    return entry;
  });
  const text = commonNotes
    .reduce((rest, note) => rest.replace(wrappedNote(note), ''), own)
    .replaceAll(namedEntry, (entry, word: string, description: string) => {
      // A subcommand has a section of its own.
      if (name !== '' && (word === 'help' || names.includes(`${name} ${word}`))) return '';
      const words = description.replaceAll(/\s+/g, ' ');
      const owner = owners.get(words) ?? name;
      owners.set(words, owner);
      return owner === name ? entry : entry.replace(description, `as for "${owner}"\n`);
    })
    .replace(otherExamples, '')
    .replaceAll(emptyGroup, '')
    .replaceAll(/\n{3,}/g, '\n\n');
  const lists = [
    ...Array.from(shared, ([owner, flags]) => `${flags.join(', ')} as ${link(owner)} does`),
    ...(common.length === 0 ? [] : [common.join(', ')]),
  ];
  const others = lists.length === 0 ? '' : `\nIt also takes ${lists.join(', and ')}.\n`;
  return `## ${name || 'ballotproof'}\n\n\`\`\`text\n${text}\`\`\`\n${others}`;
}

/** A help may have wrapped it. */
function wrappedNote(note: string): RegExp {
  const pattern = note.replaceAll(/\W/g, (sign) => (sign === ' ' ? '\\s' : `\\${sign}`));
  return new RegExp(`^${pattern}\n`, 'm');
}

function link(name: string): string {
  const title = name || 'ballotproof';
  return `[\`${title}\`](#${title.replaceAll(' ', '-')})`;
}
