import type { Command } from 'commander';

/**
 * Adds a command with its name and description. `define` adds its arguments, options and action, and runs only if the command
 * line names the command. So no command loads the modules of another.
 */
export function addWhenNamed(
  parent: Command,
  name: string,
  description: string,
  define: (command: Command) => void | Promise<void>,
): void {
  const command = parent.command(name).description(description);
  parent.hook('preSubcommand', async (_parent, named) => {
    if (named === command) await define(command);
  });
}
