import { shellQuoted } from '#foundation';

/** The command of a test, ready to paste into a shell. */
export function commandText(args: readonly string[]): string {
  return `npx ballotproof ${args.map(shellQuoted).join(' ')}`;
}
