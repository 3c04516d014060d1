import { changeQuorums } from '#cluster-node/system';
import { exitStatus } from '#foundation';
import { printResult, say } from '../print.ts';
import { askedSystem } from './asked-system.ts';

/** The options of `quorum change` as parsed by commander. */
export type ChangeOptions = Readonly<{ node?: string; store: string; json?: boolean }>;

/** Returns 0 if the quorums were changed, 1 if the change was refused and 2 if the outcome is unknown. */
export async function changeCommand(asked: string, options: ChangeOptions): Promise<number> {
  const { verdict, sentence, results } = await changeQuorums(askedSystem(asked, {}), { ...options, say });
  if (results === undefined) say(sentence);
  else printResult(options, results, () => `${sentence}\n`);
  return exitStatus[verdict];
}
