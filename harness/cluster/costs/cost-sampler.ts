import { identifyProcess, isAlive, orElse, type ProcessIdentity } from '#foundation';
import { storeText } from '#harness/stored';
import type { Clock } from '#interfaces';
import { type CostReading, CostTable, isLevel } from '#simulator';
import type { ClusterResources, NodeDriver } from '../drivers.ts';
import { processCosts, type SocketTables } from './process-costs.ts';

type SampledNode = Pick<NodeDriver, 'node' | 'processes'>;
type Sampled = Pick<ClusterResources, 'dials'> & Readonly<{ drivers: readonly SampledNode[] }>;

/** For a count, `value` is a total. It begins again when `life` changes. */
type Total = CostReading & Readonly<{ life: string }>;

/** A reading that comes later than this would give a step the counts of the next one. */
const lateMsMax = 500;

/** Reads the costs of real nodes from outside, at the end of each step. */
export class CostSampler implements Disposable {
  readonly #sampled: Sampled;
  readonly #clock: Pick<Clock, 'nowNs'>;
  readonly #table: CostTable;
  /** Asking a driver is slow, so its answer holds until one of the processes ends. */
  readonly #roots = new Map<string, readonly ProcessIdentity[]>();
  #last = new Map<string, number | null>();
  #timer: NodeJS.Timeout | null = null;

  constructor(sampled: Sampled, clock: Pick<Clock, 'nowNs'>) {
    this.#sampled = sampled;
    this.#clock = clock;
    this.#table = new CostTable(sampled.drivers.length, null);
    this.#planStep();
  }

  /** No verdict needs the file, so a full disk does not end the run here. */
  save(path: string): void {
    orElse(() => storeText(path, JSON.stringify(this.#table.costs)), undefined);
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#timer ?? undefined);
    this.#timer = null;
  }

  get #lateMs(): number {
    return this.#clock.nowNs() / 1e6 - this.#table.nextMs;
  }

  #planStep(): void {
    this.#timer = setTimeout(() => void this.#endStep(), Math.max(0, -this.#lateMs)).unref();
  }

  async #endStep(): Promise<void> {
    const read = this.#lateMs > lateMsMax ? [] : await this.#read();
    if (this.#timer === null) return;
    const totals = this.#lateMs > lateMsMax ? [] : read;
    const keyOf = ({ kind, node, peer, life }: Total): string => `${kind} ${node} ${peer} ${life}`;
    const readings = totals.map((total): CostReading => {
      const { life: _, ...reading } = total;
      const before = isLevel(total.kind) ? 0 : (this.#last.get(keyOf(total)) ?? null);
      const isKnown = total.value !== null && before !== null && total.value >= before;
      return { ...reading, value: isKnown ? total.value - before : null };
    });
    this.#last = new Map(totals.map((total) => [keyOf(total), total.value]));
    this.#table.endStep(readings);
    this.#planStep();
  }

  async #read(): Promise<readonly Total[]> {
    const { drivers, dials } = this.#sampled;
    const ofLinks = (dials?.() ?? []).map(
      ({ from, to, count }): Total => ({ kind: 'dials', node: from, peer: to, value: count, life: '' }),
    );
    const tables: SocketTables = new Map();
    const ofNodes = drivers.map(async (driver): Promise<readonly Total[]> => {
      const roots = await this.#rootsOf(driver);
      const life = String(roots[0]?.pid);
      const pids = roots.map(({ pid }) => pid);
      return (await processCosts(pids, tables)).map((cost) => ({ ...cost, node: driver.node, life }));
    });
    return [...(await Promise.all(ofNodes)).flat(), ...ofLinks];
  }

  /** The oldest comes first. None: the node is down, or on another machine. */
  async #rootsOf(driver: SampledNode): Promise<readonly ProcessIdentity[]> {
    const known = this.#roots.get(driver.node) ?? [];
    if (known.length > 0 && known.every(isAlive)) return known;
    const pids = (await driver.processes?.().catch(() => null)) ?? [];
    const roots = pids.flatMap((pid) => identifyProcess(pid) ?? []).toSorted((a, b) => a.startTicks - b.startTicks);
    this.#roots.set(driver.node, roots);
    return roots;
  }
}
