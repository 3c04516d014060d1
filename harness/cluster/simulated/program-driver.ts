import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { programRoot } from '#foundation';
import type { Address, LineRouter, NodeAddress, NodeFile, ProcessSetup, StartAs, Upgrade } from '#interfaces';
import { ask, nodePlaces } from '#simulator';
import { withAssertionVariables } from '../assertion-files.ts';
import type { SignalledProcess, Started } from '../drivers.ts';
import { preparedCommand } from '../prepared-command.ts';
import type { ControllerEvents } from './controller-events.ts';
import { nodeVariables } from './fixed-variables.ts';
import { SupervisedDriver } from './supervised-driver.ts';

/** The ports of a node: that of its clients and peers, and those that its definition names. */
export type SupervisedPorts = Readonly<{ port: number; named: Readonly<Record<string, number>> }>;

export type ProgramDriverParts = Readonly<{
  node: string;
  setup: ProcessSetup;
  /** Of all nodes. */
  ports: ReadonlyMap<string, SupervisedPorts>;
  events: ControllerEvents;
  upgrade?: Upgrade | undefined;
  router?: LineRouter | undefined;
}>;

const host = '127.0.0.1';

/** A simulated node that runs the command of a local process, with the same ports at each start, and without proxies. */
export class ProgramDriver extends SupervisedDriver {
  readonly kind = 'program';
  readonly address: NodeAddress;
  readonly #parts: ProgramDriverParts;
  repeatsFirstStart = false;
  #starts = 0;

  constructor(parts: ProgramDriverParts) {
    const { node, ports, events } = parts;
    super(node, events);
    const { port, named } = ports.get(node) as SupervisedPorts;
    this.#parts = parts;
    const published = { [port]: port };
    this.address = { node, client: { host, port }, adminPort: null, hasGivenPort: true, published, namedPorts: named };
  }

  async start(_occasion?: unknown, as: StartAs = 'restart'): Promise<Started> {
    const { node, setup, ports, events, upgrade, router } = this.#parts;
    const byNode = <Value>(valueOf: (own: SupervisedPorts) => Value): Record<string, Value> =>
      Object.fromEntries([...ports].map(([name, own]) => [name, valueOf(own)]));
    const { [node]: _, ...peers } = byNode(({ port }): Address => ({ host, port }));
    const { client, namedPorts = {} } = this.address;
    const start = {
      filesFolder: join(nodePlaces(node).own, 'files'),
      node,
      installation: { node: process.execPath, sources: fileURLToPath(programRoot) },
      ...this.files.forStart,
      mayEndFile: this.files.mayEnd,
      peers,
      isFirst: this.#starts++ === 0 || this.repeatsFirstStart,
      as,
      listen: client,
      namedPorts,
      advertised: Object.fromEntries(
        Object.keys(namedPorts).map((name) => [name, byNode(({ named }) => `${host}:${named[name]}`)]),
      ),
    };
    const command = preparedCommand(setup, start, (path) => ask('pathOf', node, path));
    const isUpgraded = upgrade?.version !== undefined && upgrade.nodes.has(node);
    const env = withAssertionVariables(this.files.assertions, nodeVariables(node, command, isUpgraded));
    ask('start', node, { ...command, env }, router !== undefined);
    const lines = router?.attach(node, (text) => ask('writeInput', node, text));
    if (lines !== undefined) events.readers.set(node, lines);
    const exited = events.exitOf(node);
    return { exited: setup.hasNamedProcesses === true ? exited.finally(() => this.signal('SIGKILL')) : exited };
  }

  signalled(): readonly SignalledProcess[] {
    return ask('processes', this.node);
  }

  async hasSurvivors(): Promise<boolean> {
    return this.signalled().length > 0;
  }

  expectEnd(isExpected: boolean): void {
    if (this.#parts.setup.hasNamedProcesses === true) this.files.expectEnd(isExpected);
  }

  readFile({ inData }: NodeFile): Promise<Buffer> {
    return readFile(join(this.dataDirectory, inData));
  }
}
