import { scriptQuoted } from '#foundation';

/** A shell script that runs `command` in `folder`. */
export function inFolder(folder: string, command: string): string {
  return `cd ${scriptQuoted(folder)} || exit\n${command}`;
}
