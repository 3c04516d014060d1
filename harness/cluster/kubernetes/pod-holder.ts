import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { errorLine, NodeLost, OperatingError, waitUntil } from '#foundation';
import type { Address, NodePorts } from '#interfaces';
import { forwardPort } from '../docker/controller/forward-port.ts';
import { FilterAgent } from '../docker/filter-agent.ts';
import { controlPort, jobPath, type PodRequest } from '../docker/holder/pod-protocol.ts';
import type { FilteredNetwork } from '../docker/link-filter.ts';
import type { RunningPod } from './pod-api.ts';

export type PodHolderParts = Readonly<{
  node: string;
  pod: RunningPod;
  token: string;
  ports: NodePorts | null;
  /** Closes the connection, which ends the holder. */
  closed: AbortSignal;
  onLoss(loss: NodeLost): void;
}>;

/** A script that runs in a container. `ended` gives its exit status. */
export type PodJob = Readonly<{ ended: Promise<number>; takeOutput(): Promise<Buffer> }>;

type JobOptions = Readonly<{ isNode?: boolean }>;

const connectTimeoutMs = 30_000;
const tryTimeoutMs = 10_000;
/** A request waits this long in the holder. So one is always open, and shows whether the holder still answers. */
export const longPollMs = 1_000;

/** The connection to the holder of a pod. If it ends or falls silent, the pod is lost. */
export class PodHolder extends FilterAgent<PodRequest> implements FilteredNetwork {
  readonly address: string;
  readonly clientAddress: Address;
  /** The address of the controller, as the pod sees it. */
  readonly gateway: string;
  /** On 127.0.0.1. */
  readonly adminPort: number | null;
  #lastJob = 0;

  private constructor(parts: PodHolderParts, socket: Socket, adminPort: number | null) {
    const { node, pod, ports, closed } = parts;
    const lose = (how: string): void => void (closed.aborted || parts.onLoss(lossOf(parts, how)));
    const ended = new Promise<string>((resolve) =>
      socket.on('close', () => {
        lose('somebody else deleted or evicted it, or one of its containers was ended, perhaps for lack of memory');
        resolve('its connection is closed');
      }),
    );
    const onSilence = (timeoutMs: number): void =>
      lose(`it did not answer for ${timeoutMs / 1000} s, so its host may be down, cut off or overloaded`);
    super(node, { input: socket, output: socket, ended, onSilence });
    this.address = pod.address;
    this.clientAddress = { host: pod.address, port: ports?.client ?? 0 };
    this.gateway = socket.localAddress ?? '';
    this.adminPort = adminPort;
  }

  /** @throws NodeLost */
  static async connect(parts: PodHolderParts, signal: AbortSignal): Promise<PodHolder> {
    const { pod, ports, closed } = parts;
    const adminPort = ports === null ? null : await forwardPort({ host: pod.address, port: ports.admin }, closed);
    let holder = null as PodHolder | null;
    let refusal = '';
    const isAdmitted = async (): Promise<boolean> => {
      const socket = connect({ host: pod.address, port: controlPort, noDelay: true, signal: closed });
      socket.on('error', () => {}); // it closes too
      socket.write(`${parts.token}\n`);
      try {
        await once(socket, 'data', { signal: AbortSignal.timeout(tryTimeoutMs) });
        holder = new PodHolder(parts, socket, adminPort);
      } catch (error) {
        refusal = (error as Error).name === 'AbortError' ? 'no response' : errorLine(error);
        socket.destroy();
      }
      return holder !== null;
    };
    await waitUntil(isAdmitted, { timeoutMs: connectTimeoutMs, everyMs: 100, signal });
    if (holder !== null) return holder;
    throw lossOf(
      parts,
      `the controller cannot reach it (${refusal}). A NetworkPolicy has to let the pods of a run reach each other`,
    );
  }

  get sources(): readonly string[] {
    return [this.address];
  }

  async write(path: string, text: string): Promise<void> {
    await this.ask({ kind: 'write', path, text });
  }

  async remove(path: string): Promise<void> {
    await this.ask({ kind: 'remove', path });
  }

  /** The next part of a shared file; empty if it has not grown within `waitMs`. */
  async readPart(path: string, fromBytes: number, waitMs = 0): Promise<Buffer> {
    return Buffer.from(await this.ask({ kind: 'read', path, fromBytes, waitMs }), 'base64');
  }

  /** A shared file; empty if it is missing. */
  async read(path: string): Promise<Buffer> {
    const parts: Buffer[] = [];
    for (let sizeBytes = 0; ; ) {
      const part = await this.readPart(path, sizeBytes);
      if (part.length === 0) return Buffer.concat(parts);
      parts.push(part);
      sizeBytes += part.length;
    }
  }

  /** Starts a script of busybox. `isNode`: signals go to it, and all processes of the container end with it. */
  async launch(container: string, script: string, { isNode = false }: JobOptions = {}): Promise<PodJob> {
    const job = ++this.#lastJob;
    const output = `${jobPath(job)}.out`;
    await this.ask({ kind: 'launch', job, container, script: `exec >${output} 2>&1\n${script}`, isNode });
    const ended = this.#statusOf(job);
    ended.catch(() => null); // the loss of the pod is reported anyway
    const takeOutput = async (): Promise<Buffer> => {
      const printed = await this.read(output);
      await this.remove(output);
      return printed;
    };
    return { ended, takeOutput };
  }

  /** Runs a script of busybox to its end. @throws OperatingError SCRIPT_FAILED after `timeoutMs` */
  async run(
    container: string,
    script: string,
    timeoutMs: number,
  ): Promise<Readonly<{ status: number; output: Buffer }>> {
    const { ended, takeOutput } = await this.launch(container, script);
    const { promise: late, reject } = Promise.withResolvers<never>();
    const sentence = `a script in the pod of ${this.node} did not end within ${timeoutMs / 1000} s.`;
    const timer = setTimeout(() => reject(new OperatingError('SCRIPT_FAILED', sentence)), timeoutMs);
    const status = await Promise.race([ended, late]).finally(() => clearTimeout(timer));
    return { status, output: await takeOutput() };
  }

  async #statusOf(job: number): Promise<number> {
    for (;;) {
      const status = await this.ask({ kind: 'status', job, waitMs: longPollMs });
      if (status !== '') return Number(status);
    }
  }
}

function lossOf({ node, pod }: PodHolderParts, how: string): NodeLost {
  return new NodeLost(`the pod of ${node} on host ${pod.host} was lost: ${how}`);
}
