import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Child, Children } from '../children.ts';
import { untilReady } from '../cluster.ts';
import { programOf, type Rollout } from './rollout-stores.ts';

/** Whether a datagram arrives. Nodes are counted from 1, and `kind` is that of the program. */
export type Network = (from: number, to: number, kind: number) => boolean;

/** The status is 0 if there was no answer. */
export type Answer = Readonly<{ status: number; body: string }>;

type RunningNode = Readonly<{ child: Child; port: number; peerPort: number }>;

const host = '127.0.0.1';
const noAnswer: Answer = { status: 0, body: '' };
const nodesMax = 5;
const patienceMs = 30_000;

/** The nodes of a store as plain processes. Their datagrams pass through relays, and they begin elections only when asked. */
export class PlainCluster implements AsyncDisposable {
  network: Network = () => true;
  readonly #children = new Children();
  readonly #running = new Map<number, RunningNode>();
  readonly #relays: Socket[] = [];
  readonly #program: string;
  readonly #bug: string;
  readonly #data: string;

  /** `folder` has the built programs. */
  constructor({ definition, bug }: Rollout, folder: string) {
    this.#program = join(folder, programOf(definition));
    this.#bug = bug;
    this.#data = mkdtempSync(join(folder, 'witness-'));
  }

  get nodes(): readonly number[] {
    return [...this.#running.keys()].toSorted((a, b) => a - b);
  }

  /** Starts or restarts a node, and waits until it listens. */
  async start(node: number, quorums: string): Promise<void> {
    while (this.#relays.length < nodesMax) await this.#addRelay();
    await this.stop(node);
    const [size, phase1, classic] = quorums.split('/').map(Number);
    const peers = this.#relays.slice(0, size).map((relay) => `${host}:${relay.address().port}`);
    const [data, log] = [join(this.#data, `n${node}`), join(this.#data, `n${node}.log`)];
    mkdirSync(data, { recursive: true });
    rmSync(log, { force: true });
    const words = [node - 1, 0, 0, data, peers.join(','), phase1, classic, this.#bug, 0];
    const child = this.#children.start(this.#program, words.map(String), log);
    const ports = (): RegExpExecArray | null => /listening on (\d+) and (\d+)\n/.exec(readFileSync(log, 'utf8'));
    await untilReady([child], async () => ports() !== null, patienceMs);
    this.#running.set(node, { child, port: Number(ports()?.[1]), peerPort: Number(ports()?.[2]) });
  }

  /** The programs handle no signal, so this is a crash. */
  async stop(node: number): Promise<void> {
    const running = this.#running.get(node);
    this.#running.delete(node);
    await running?.child.stop();
  }

  /** With a `value` it is a write. */
  async ask(node: number, path: string, value?: string): Promise<Answer> {
    const port = this.#running.get(node)?.port;
    if (port === undefined) return noAnswer;
    const url = `http://${host}:${port}${path}`;
    const write = value === undefined ? {} : { method: 'PUT', body: value };
    try {
      const options = { ...write, headers: { connection: 'close' }, signal: AbortSignal.timeout(patienceMs) };
      const response = await fetch(url, options);
      return { status: response.status, body: await response.text() };
    } catch {
      return noAnswer;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const node of this.nodes) await this.stop(node);
    await this.#children[Symbol.asyncDispose]();
    for (const relay of this.#relays) relay.close();
    rmSync(this.#data, { recursive: true, force: true });
  }

  async #addRelay(): Promise<void> {
    const relay = createSocket('udp4');
    const node = this.#relays.push(relay);
    relay.on('message', (bytes) => {
      const [kind = 0, index = 0] = bytes;
      const port = this.#running.get(node)?.peerPort;
      if (port !== undefined && this.network(index + 1, node, kind)) relay.send(bytes, port, host);
    });
    await once(relay.bind(0, host), 'listening');
  }
}
