import { hiddenSecrets, UsageError } from '#foundation';
import type { Cluster, System } from '#interfaces';
import { RefusedCluster } from './refused-cluster.ts';

const linesMax = 3;

/** Runs `act`. If it finds a mistake in the definition, stops the nodes and adds the end of a log, which often has the cause. */
export async function withNodeLog<Result>(
  cluster: Pick<Cluster, 'nodes' | 'logTail' | 'collect' | 'unexpectedExits' | 'assertions' | 'blockedAttempts'>,
  act: () => Promise<Result>,
  { system, signal, node }: Readonly<{ system: System; signal: AbortSignal; node?: string | undefined }>,
): Promise<Result> {
  try {
    return await act();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const unexpectedExits = [...cluster.unexpectedExits()];
    // Afterwards the log would end with the answer to our own SIGTERM.
    const lines = (await cluster.logTail?.(node ?? cluster.nodes[0] ?? ''))?.split('\n') ?? [];
    const collected = await cluster.collect(signal);
    const blocked = (await cluster.blockedAttempts?.()) ?? [];
    const seen = { unexpectedExits, collected, blocked, assertions: cluster.assertions?.() };
    const first = collected.find((one) => one.node === node) ?? collected[0];
    if (first === undefined || first.log === null) throw new RefusedCluster(error.message, seen);
    const tail = hiddenSecrets(lines.slice(-linesMax).join('\n'), system.secrets ?? {});
    const said = tail === '' ? 'is empty' : `ends with: ${tail.replaceAll('\n', ' / ')}`;
    throw new RefusedCluster(`${error.message} The log of ${first.node} ${said} (${first.log})`, seen);
  }
}
