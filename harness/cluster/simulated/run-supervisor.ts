import { join } from 'node:path';
import { invariant, OperatingError, WorkerLost } from '#foundation';
import type { CoverageOption } from '#harness/plan';
import { storeStream } from '#harness/stored';
import { type SimulationEnd, type SimulationRequest, type SitesQuestion, sitesFile, storeFullStatus } from '#simulator';
import { SupervisorProcess } from './supervisor-process.ts';

export type SupervisorWatch = Readonly<{
  /** Gets what the controller tells. */
  onMessage: (message: unknown) => void;
  /** Only with `coverage`: the id of a program, and where it gets breakpoints. */
  onProgram?: CoverageOption | undefined;
  /** Only with holds: the serialized sites of a program. */
  onSites?: (question: SitesQuestion, signal: AbortSignal) => Promise<Buffer>;
  /** Ends the workload early. */
  stop: AbortSignal;
  /** Ends all programs at once. */
  abandon: AbortSignal;
  /** Asked at the end: whether the supervisor may wait for another run (default: no). */
  staysWarm?: () => boolean;
}>;

/** Runs a simulation to its end. Its programs end with it, and with this process. @throws OperatingError */
export async function runSupervisor(request: SimulationRequest, watch: SupervisorWatch): Promise<SimulationEnd> {
  const { stop, abandon, staysWarm } = watch;
  const supervisor = SupervisorProcess.take();
  supervisor.send(JSON.stringify(request));
  const listening = new AbortController();
  when(stop, listening.signal, () => supervisor.send('stop'));
  when(abandon, listening.signal, () => void supervisor.end());
  let isIdle = false;
  try {
    const end = await endOfRun(supervisor, request, watch);
    isIdle = staysWarm?.() === true && (await supervisor.next())?.kind === 'idle';
    return end;
  } finally {
    listening.abort();
    if (isIdle && !stop.aborted && !abandon.aborted) supervisor.keep();
    else await supervisor.discard();
  }
}

/** Answers the messages of a run. */
async function endOfRun(
  supervisor: SupervisorProcess,
  request: SimulationRequest,
  { onMessage, onProgram, onSites, abandon }: SupervisorWatch,
): Promise<SimulationEnd> {
  const outside = (path: string): string => supervisor.outside(path);
  for (let message = await supervisor.next(); message !== null; message = await supervisor.next()) {
    if (message.kind === 'ended') return message;
    if (message.kind === 'message') onMessage(message.message);
    else if (message.kind === 'sites') {
      invariant(onSites !== undefined, 'only holds ask for sites');
      await storeStream(
        join(request.directory, sitesFile),
        await onSites({ ...message, path: outside(message.path) }, abandon),
        { isExact: true },
      );
      supervisor.send('{}');
    } else if (message.kind === 'program') {
      invariant(onProgram !== undefined && request.coverage !== undefined, 'only coverage asks for programs');
      const { path, classPath } = message;
      const program = { ...message, path: outside(path), ...(classPath && { classPath: classPath.map(outside) }) };
      const { addresses, ...answer } = await onProgram(program, abandon);
      await storeStream(join(request.directory, request.coverage.file), addresses, { isExact: true });
      supervisor.send(JSON.stringify(answer));
    }
  }
  const { code, signal } = await supervisor.end();
  if (code === storeFullStatus) throw new OperatingError('ENOSPC', 'the simulation could not write its files.');
  if (signal !== null && !abandon.aborted) throw new WorkerLost('the supervisor of the simulation', signal);
  throw new OperatingError(
    'SUPERVISOR_FAILED',
    `the supervisor of the simulation ended with ${signal ?? `status ${code}`}.`,
  );
}

function when(signal: AbortSignal, until: AbortSignal, act: () => void): void {
  if (signal.aborted) act();
  else signal.addEventListener('abort', act, { once: true, signal: until });
}
