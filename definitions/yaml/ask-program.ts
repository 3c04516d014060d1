import type { ClusterNode } from '#interfaces';
import { DefiniteFailure } from '../definition.ts';
import { answeredInTime, answersInTime } from './answers-in-time.ts';
import type { ProgramSession } from './program-session.ts';

/** The programs of each cluster, with the node of each that waits for a question; null: it is busy. */
const programs = new WeakMap<AbortSignal, Map<ProgramSession, string | null>>();

/** Asks a copy of the client program that performs no operations. It keeps running until its cluster is removed, or an outcome is unknown. */
export async function askProgram(
  at: ClusterNode,
  open: () => ProgramSession,
  f: string,
  key?: string,
): Promise<unknown> {
  if (at.removed === undefined) return answersInTime(open(), (session) => session.perform(f, null, key));
  at.removed.throwIfAborted();
  const running = programsOf(at.removed);
  const node = `${at.name} ${at.address}:${at.port}`;
  const session = [...running].find(([one, idleAt]) => idleAt === node && !one.hasEnded)?.[0] ?? open();
  running.set(session, null);
  try {
    return await answeredInTime(session.perform(f, null, key));
  } catch (error) {
    if (!(error instanceof DefiniteFailure)) running.delete(session);
    throw error;
  } finally {
    if (running.has(session)) running.set(session, node);
    else session.close();
  }
}

function programsOf(removed: AbortSignal): Map<ProgramSession, string | null> {
  const known = programs.get(removed);
  if (known !== undefined) return known;
  const running = new Map<ProgramSession, string | null>();
  programs.set(removed, running);
  removed.addEventListener('abort', () => {
    for (const session of running.keys()) session.close();
  });
  return running;
}
