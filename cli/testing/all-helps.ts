import { type Command, CommanderError } from 'commander';
import { commandLine } from '../main.ts';

/** The two helps of a command. `name`: such as `quorum check`; empty for the program. */
export type Helps = Readonly<{ name: string; command: Command; short: string; full: string }>;

/** The helps of a command and of all commands below it, on a terminal with this number of columns. */
export async function allHelps(columns = 80, path: readonly string[] = []): Promise<readonly Helps[]> {
  const [short, command] = await printed([...path, '--help'], columns);
  const [full] = await printed([...path, '--help-all'], columns);
  const below = await Promise.all(command.commands.map((child) => allHelps(columns, [...path, child.name()])));
  return [{ name: path.join(' '), command, short, full }, ...below.flat()];
}

async function printed(argv: readonly string[], columns: number): Promise<readonly [string, Command]> {
  let text = '';
  const program = commandLine(() => undefined);
  let named = program;
  const follow = (command: Command): void => {
    named = command.configureOutput({ writeOut: (part) => void (text += part), getOutHelpWidth: () => columns });
    command.hook('preSubcommand', (_command, child) => follow(child));
  };
  follow(program);
  await program.parseAsync([...argv], { from: 'user' }).catch((error: unknown) => {
    if (!(error instanceof CommanderError && error.exitCode === 0)) throw error;
  });
  return [text, named];
}
