import { readdirSync } from 'node:fs';
import { fileTextOrNull } from '#foundation';
import { readProcessStat } from '../left-overs/index.ts';

/** The environment variable that marks every process of a node. */
export const nodeVariable = 'BALLOTPROOF_NODE';

/**
 * The living processes of a node: those in the session of its command, and those that have left it but carry `mark` in their environment.
 * `session`: null if the command has ended, because its pid may then belong to another process.
 */
export function nodePids({ session, mark }: Readonly<{ session: number | null; mark: string }>): readonly number[] {
  return readdirSync('/proc')
    .map(Number)
    .filter((pid) => {
      const stat = Number.isInteger(pid) ? readProcessStat(pid) : null;
      if (stat === null || stat.state === 'Z') return false;
      return (
        stat.session === session ||
        fileTextOrNull(`/proc/${pid}/environ`)?.includes(`${nodeVariable}=${mark}\0`) === true
      );
    });
}
