import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { programRoot } from '#foundation';
import type { Address, NodeAddress, NodeCalls, NodeFile, ProcessSetup, StartAs, Upgrade } from '#interfaces';
import { ask, nodePlaces } from '#simulator';
import { assertionVariables } from '../assertion-files.ts';
import { NodeClocks, type ServerClocks } from '../clock/index.ts';
import type { FaultyDisk } from '../disk/index.ts';
import type { NodeDriver, Started } from '../drivers.ts';
import type { NodeLife } from '../faults/faulty-node.ts';
import type { LogMark } from '../log-times.ts';
import { NodeFiles } from '../node-files.ts';
import type { ControllerEvents } from './controller-events.ts';
import { nodeVariables } from './fixed-variables.ts';
import { supervisedCalls, supervisedClocks, supervisedDisk } from './supervised-faults.ts';

/** The ports of a node: that of its clients and peers, and those that its definition names. */
export type SupervisedPorts = Readonly<{ port: number; named: Readonly<Record<string, number>> }>;

export type SupervisedDriverParts = Readonly<{
  node: string;
  setup: ProcessSetup;
  /** Of all nodes. */
  ports: ReadonlyMap<string, SupervisedPorts>;
  events: ControllerEvents;
  upgrade?: Upgrade | undefined;
}>;

const host = '127.0.0.1';

/** A node under the supervisor. It runs the command of a local process, with the same ports at each start, and without proxies. */
export class SupervisedDriver implements NodeDriver {
  readonly kind = 'program';
  readonly node: string;
  readonly files: NodeFiles;
  readonly dataDirectory: string;
  readonly address: NodeAddress;
  readonly clocks: NodeClocks;
  readonly serverClocks: ServerClocks;
  readonly disk: FaultyDisk;
  readonly calls: NodeCalls;
  readonly logStamps: LogMark[] = [];
  readonly #parts: SupervisedDriverParts;
  #starts = 0;

  constructor(parts: SupervisedDriverParts) {
    const { node, ports } = parts;
    const { port, named } = ports.get(node) as SupervisedPorts;
    this.#parts = parts;
    this.node = node;
    this.files = new NodeFiles(nodePlaces(node).directory);
    this.dataDirectory = this.files.data;
    const published = { [port]: port };
    this.address = { node, client: { host, port }, adminPort: null, hasGivenPort: true, published, namedPorts: named };
    this.clocks = new NodeClocks({ node, interposition: null, directory: this.files.directory });
    this.serverClocks = supervisedClocks(node);
    this.disk = supervisedDisk(node);
    this.calls = supervisedCalls(node, parts.events);
  }

  async start(_occasion?: unknown, as: StartAs = 'restart'): Promise<Started> {
    const { node, setup, ports, events, upgrade } = this.#parts;
    const byNode = <Value>(valueOf: (own: SupervisedPorts) => Value): Record<string, Value> =>
      Object.fromEntries([...ports].map(([name, own]) => [name, valueOf(own)]));
    const { [node]: _, ...peers } = byNode(({ port }): Address => ({ host, port }));
    const { client, namedPorts = {} } = this.address;
    const command = setup.command({
      node,
      installation: { node: process.execPath, sources: fileURLToPath(programRoot) },
      ...this.files.forStart,
      peers,
      isFirst: this.#starts++ === 0,
      as,
      listen: client,
      namedPorts,
      advertised: Object.fromEntries(
        Object.keys(namedPorts).map((name) => [name, byNode(({ named }) => `${host}:${named[name]}`)]),
      ),
    });
    const isUpgraded = upgrade?.version !== undefined && upgrade.nodes.has(node);
    const env = { ...assertionVariables(this.files.assertions), ...nodeVariables(node, command, isUpgraded) };
    ask('start', node, { ...command, env });
    return { exited: events.exitOf(node) };
  }

  async erase(): Promise<void> {
    ask('erase', this.node);
  }

  async life(): Promise<NodeLife | null> {
    const life = ask('life', this.node);
    return life === null
      ? null
      : { key: String(this.#starts), process: `pid ${life.pid}`, state: life.isPaused ? 'T' : 'S' };
  }

  signal(name: NodeJS.Signals): void {
    ask('signal', this.node, name);
  }

  beginEnd(): void {
    ask('beginEnd', this.node);
  }

  unplug(): void {
    ask('unplug', this.node);
  }

  async openPorts(): Promise<readonly number[]> {
    return ask('openPorts', this.node);
  }

  async saveLog(): Promise<void> {
    for (const mark of ask('saveLog', this.node)) this.logStamps.push(mark);
  }

  readFile({ inData }: NodeFile): Promise<Buffer> {
    return readFile(join(this.dataDirectory, inData));
  }

  async close(): Promise<void> {
    this.signal('SIGKILL');
  }
}
