import type { RunnerWatch } from '#interfaces';
import { serviceLabel } from '../compose/external-containers.ts';
import { clusterLabel } from './labels.ts';
import { type ContainerRequest, ownRequests } from './own-requests.ts';

export type EngineEvent = Readonly<{
  Type?: string;
  Action?: string;
  Actor?: Readonly<{ ID?: string; Attributes?: Readonly<Record<string, string>> }>;
}>;

export type WatchedCluster = Readonly<{
  name: string;
  nodes: readonly string[];
  /** The nodes that have no `data` and no volume of a Compose file. */
  forgetful: readonly string[];
  /** The ids of the containers that ran before the cluster, by node. They have none of its labels. */
  attached: ReadonlyMap<string, string>;
}>;

/** The events that the engine has to send. */
export const watchedActions: readonly string[] = 'start kill die stop restart pause destroy disconnect'.split(' ');

/** The containers that run no code of the tested system, and have to last as long as their cluster. */
const isHelper = /^(clocks|names|guard|guard-of-clients)$|-(holder|tunnel|filter-\d+)$/;
const sigkill = 9;

/** Picks the events of one cluster that neither this process nor a node can have caused. A node that ends by itself gives only `die`. */
export class ClusterEvents implements Disposable {
  readonly #cluster: WatchedCluster;
  readonly #note: RunnerWatch['note'];
  readonly #pending = new Set<ContainerRequest>();
  /** Their names, by id. */
  readonly #holders = new Map<string, string>();
  /** The ids of the containers that somebody else has signalled or stopped. */
  readonly #hit = new Set<string>();

  constructor(cluster: WatchedCluster, note: RunnerWatch['note']) {
    this.#cluster = cluster;
    this.#note = note;
    ownRequests.pending.add(this.#pending);
  }

  take({ Type, Action = '', Actor: { ID: id = '', Attributes: fields = {} } = {} }: EngineEvent): void {
    const { name: cluster, nodes, forgetful, attached } = this.#cluster;
    const { name = '', container = '' } = fields;
    if (Type === 'network') {
      const holder = this.#holders.get(container);
      if (Action === 'disconnect' && holder !== undefined) this.#note({ kind: 'network', part: holder });
      if (Action === 'destroy' && name.startsWith(cluster)) this.#note({ kind: 'network' });
      return;
    }
    const node = [...attached].find(([, own]) => own === id)?.[0];
    if (node === undefined && fields[clusterLabel] !== cluster) return;
    if (ownRequests.removed.has(id) || this.#isOwn(id, Action)) return;
    const service = node ?? fields[serviceLabel];
    const part = service ?? name.replace(`${cluster}-`, '');
    const isOurs = service === undefined && !nodes.includes(part) && isHelper.test(part);
    if (Action === 'start' && isOurs && part.endsWith('-holder')) this.#holders.set(id, part);
    if (Action === 'kill' || Action === 'stop') this.#hit.add(id);
    if (Action === 'kill') {
      const signal = Number(fields['signal']) || sigkill;
      this.#note({ kind: signal === sigkill ? 'stopped' : 'signalled', part, signal });
    }
    if (Action === 'stop' || (Action === 'die' && isOurs)) this.#note({ kind: 'stopped', part });
    if (Action === 'restart' || (Action === 'start' && this.#hit.delete(id)))
      this.#note({ kind: 'restarted', part, ...(forgetful.includes(part) && { mayErase: true }) });
    if (Action === 'pause') this.#note({ kind: 'paused', part });
    if (Action === 'destroy') this.#note({ kind: 'removed', part });
  }

  [Symbol.dispose](): void {
    ownRequests.pending.delete(this.#pending);
  }

  /** Each request accounts for one event of its name. Before that, a stop sends one or two signals. */
  #isOwn(id: string, action: string): boolean {
    const requests = [...this.#pending].filter((request) => request.id === id);
    const done = requests.find((request) => request.action === action);
    if (done !== undefined) return this.#pending.delete(done);
    return action === 'kill' && requests.some((request) => request.action === 'stop');
  }
}
