import { createInterface } from 'node:readline';
import { jsonOrNull, SystemClock } from '#foundation';
import type { RunnerWatch } from '#interfaces';
import { serviceLabel } from '../compose/external-containers.ts';
import { containerState } from './container-life.ts';
import type { Engine } from './engine.ts';
import { clusterLabel } from './labels.ts';
import { ownRequests } from './own-requests.ts';

type EngineEvent = Readonly<{
  Type?: string;
  Action?: string;
  Actor?: Readonly<{ ID?: string; Attributes?: Readonly<Record<string, string>> }>;
}>;

type WatchedCluster = Readonly<{ name: string; nodes: readonly string[] }>;

const answerTimeoutMs = 10_000;
const pingEveryMs = 2000;
/** The containers that run no code of the tested system, and have to last as long as their cluster. */
const isHelper = /^(clocks|names)$|-(holder|tunnel|filter-\d+)$/;
const endingSignals = ['9', '15'];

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
  const docker = engine.withTimeout(answerTimeoutMs);
  const event = ['start', 'kill', 'die', 'pause', 'destroy', 'disconnect'];
  const stream = await engine.docker.getEvents({
    filters: { type: ['container', 'network'], event },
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

/** Picks the events of one cluster that neither this process nor a node can have caused. */
class ClusterEvents {
  readonly #cluster: string;
  readonly #nodes: readonly string[];
  readonly #note: RunnerWatch['note'];
  /** Their names, by id. */
  readonly #holders = new Map<string, string>();

  constructor({ name, nodes }: WatchedCluster, note: RunnerWatch['note']) {
    this.#cluster = name;
    this.#nodes = nodes;
    this.#note = note;
  }

  take({ Type, Action, Actor: { ID: id = '', Attributes: fields = {} } = {} }: EngineEvent): void {
    const { name = '', container = '', signal = '' } = fields;
    if (Type === 'network') {
      const holder = this.#holders.get(container);
      if (Action === 'disconnect' && holder !== undefined) this.#note({ kind: 'network', part: holder });
      if (Action === 'destroy' && name.startsWith(this.#cluster)) this.#note({ kind: 'network' });
      return;
    }
    if (fields[clusterLabel] !== this.#cluster || ownRequests.removed.has(id)) return;
    const service = fields[serviceLabel];
    const part = service ?? name.replace(`${this.#cluster}-`, '');
    const isOurs = service === undefined && !this.#nodes.includes(part) && isHelper.test(part);
    if (Action === 'start' && isOurs && part.endsWith('-holder')) this.#holders.set(id, part);
    const isKilled = Action === 'kill' && endingSignals.includes(signal) && !ownRequests.ended.has(id);
    if (Action === 'destroy') this.#note({ kind: 'removed', part });
    else if (isKilled || (isOurs && (Action === 'die' || Action === 'pause'))) this.#note({ kind: 'stopped', part });
  }
}
