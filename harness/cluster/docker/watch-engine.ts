import { createInterface } from 'node:readline';
import { jsonOrNull, SystemClock } from '#foundation';
import type { RunnerWatch } from '#interfaces';
import { ClusterEvents, type WatchedCluster, watchedActions } from './cluster-events.ts';
import { containerState } from './container-life.ts';
import type { Engine } from './engine.ts';
import { clusterLabel } from './labels.ts';

const answerTimeoutMs = 10_000;
const pingEveryMs = 2000;

/**
 * Tells `runner` when the engine is away, and what others do to the containers and networks of `cluster`. Call the result before the
 * cluster is removed.
 */
export async function watchEngine(
  engine: Engine,
  cluster: WatchedCluster,
  runner: RunnerWatch,
): Promise<() => Promise<void>> {
  const removing = new AbortController();
  const over = AbortSignal.any([removing.signal, runner.over]);
  const note: RunnerWatch['note'] = (...trouble) => void (over.aborted || runner.note(...trouble));
  const events = new ClusterEvents(cluster, note);
  over.addEventListener('abort', () => events[Symbol.dispose]());
  const docker = engine.withTimeout(answerTimeoutMs);
  const stream = await engine.docker.getEvents({
    filters: { type: ['container', 'network'], event: [...watchedActions] },
    abortSignal: over,
  });
  const onEnd = (): void => note({ kind: 'engine' });
  stream.on('close', onEnd);
  createInterface({ input: stream })
    .on('line', (line) => events.take(jsonOrNull(line) ?? {}))
    .on('error', onEnd);
  const ping = async (): Promise<void> => {
    for (const clock = new SystemClock(); ; await clock.sleep(pingEveryMs, over)) {
      const askedNs = clock.nowNs();
      await docker.ping().catch(() => note({ kind: 'engine' }, (clock.nowNs() - askedNs) / 1e6));
    }
  };
  ping().catch(() => undefined); // it ends with the watch
  return async () => {
    // The event of a removal comes only at its end, and the list of containers does not show it earlier either.
    const filters = { label: [`${clusterLabel}=${cluster.name}`], status: ['created', 'exited', 'removing'] };
    for (const { Id, Names, Labels } of await docker.listContainers({ all: true, filters }).catch(() => [])) {
      const state = await containerState(docker.getContainer(Id)).catch(() => undefined);
      if (state !== null && state?.Status !== 'removing') continue;
      const Attributes = { ...Labels, name: Names[0]?.slice(1) ?? '' };
      events.take({ Type: 'container', Action: 'destroy', Actor: { ID: Id, Attributes } });
    }
    removing.abort();
  };
}
