/** A line written by the author of a story: prose (also an empty line) or a command. */
export type StoryLine = Readonly<{ kind: 'prose' | 'command'; text: string }>;

const commandMark = '> ';
const outputMark = '    ';

/**
 * The lines of a story that its author wrote: prose and commands (`> n1 begins a fast round`). The output below the
 * commands is left out.
 */
export function writtenLines(story: string): readonly StoryLine[] {
  const lines: StoryLine[] = [];
  let isBelowCommand = false;
  for (const line of story.trimEnd().split('\n')) {
    if (line.startsWith(commandMark)) {
      lines.push({ kind: 'command', text: line.slice(commandMark.length).trim() });
      isBelowCommand = true;
    } else if (!isBelowCommand || !line.startsWith(outputMark)) {
      lines.push({ kind: 'prose', text: line });
      isBelowCommand = false;
    }
  }
  return lines;
}

/** The text of a story file. `output` has the lines below each command, in the order of the commands. */
export function storyText(written: readonly StoryLine[], output: readonly (readonly string[])[]): string {
  let commands = 0;
  const lines = written.flatMap(({ kind, text }) => {
    if (kind === 'prose') return [text];
    const below = output[commands] ?? [];
    commands += 1;
    return [`${commandMark}${text}`, ...below.map((line) => `${outputMark}${line}`)];
  });
  return `${lines.join('\n')}\n`;
}
