import { posix } from 'node:path';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import type Docker from 'dockerode';
import { jsonOrNull, OperatingError } from '#foundation';
import type { DialOutcome, HolderAnswer, HolderRequest, PacketFilter } from './holder/protocol.ts';
import { holderAgent, installedInImage } from './node-image.ts';
import { type LinkCounters, linkCounters } from './rule-set.ts';

/** A request before it gets its id. */
export type Question<Request> = Request extends unknown ? Omit<Request, 'id'> : never;
/** The two directions of the lines of an agent. */
export type AgentLines = Readonly<{
  input: NodeJS.WritableStream;
  output: NodeJS.ReadableStream;
  /** Resolves with the reason when no more lines can come. */
  ended: Promise<string>;
  /** Called before a request fails for lack of an answer. */
  onSilence?(timeoutMs: number): void;
}>;
type Pending = Readonly<{ resolve(text: string): void; reject(error: Error): void }>;

const answerTimeoutMs = 10_000;

/** The program in a container of this project that changes the packet filter of its network. `More`: further requests that it takes. */
export class FilterAgent<More = never> {
  /** The node whose network it filters. */
  readonly node: string;
  readonly #lines: AgentLines;
  readonly #pending = new Map<number, Pending>();
  #nextId = 1;
  #end: string | null = null;

  constructor(node: string, lines: AgentLines) {
    this.node = node;
    this.#lines = lines;
    createInterface({ input: lines.output })
      .on('line', (line) => this.#take(line))
      .on('error', () => {}); // `ended` tells
    void lines.ended.then((reason) => this.#fail(reason));
  }

  /** Replaces all rules of the packet filter in one step. @throws OperatingError HOLDER_FAILED */
  async setRules(ruleSet: string): Promise<void> {
    await this.ask({ kind: 'rules', ruleSet });
  }

  /** The packets passed and dropped since the last rule set, for each sender. @throws OperatingError HOLDER_FAILED */
  async counters(): Promise<ReadonlyMap<string, LinkCounters>> {
    return linkCounters(await this.savedRules());
  }

  /** The rules that are in force, as `iptables-save` prints them. @throws OperatingError HOLDER_FAILED */
  savedRules(): Promise<string> {
    return this.ask({ kind: 'counters' });
  }

  /** The ports on which the node listens for other hosts. @throws OperatingError HOLDER_FAILED */
  async listeningPorts(): Promise<readonly number[]> {
    return JSON.parse(await this.ask({ kind: 'ports' })) as readonly number[];
  }

  /** The other address of each TCP connection that can still send something. @throws OperatingError HOLDER_FAILED */
  async connectedPeers(): Promise<readonly string[]> {
    return JSON.parse(await this.ask({ kind: 'peers' })) as readonly string[];
  }

  /** `address:port` of the connections that were seen to wait for their first answer. @throws OperatingError HOLDER_FAILED */
  async unanswered(): Promise<readonly string[]> {
    return JSON.parse(await this.ask({ kind: 'unanswered' })) as readonly string[];
  }

  /** Opens and closes a connection from the node's network. @throws OperatingError HOLDER_FAILED */
  async dial(host: string, port: number, timeoutMs: number, localPort?: number): Promise<DialOutcome> {
    const outcome = await this.ask({ kind: 'dial', host, port, timeoutMs, localPort });
    return outcome === 'connected' || outcome === 'refused' ? outcome : 'silent';
  }

  /** @throws OperatingError HOLDER_FAILED */
  ask(question: Question<HolderRequest | More>): Promise<string> {
    const id = this.#nextId;
    this.#nextId += 1;
    const { promise, resolve, reject } = Promise.withResolvers<string>();
    const timer = setTimeout(() => {
      this.#lines.onSilence?.(answerTimeoutMs);
      reject(this.#error(`it did not answer within ${answerTimeoutMs} ms`));
    }, answerTimeoutMs);
    this.#pending.set(id, { resolve, reject });
    if (this.#end !== null) reject(this.#error(this.#end));
    this.#lines.input.write(`${JSON.stringify({ id, ...question })}\n`);
    return promise.finally(() => {
      clearTimeout(timer);
      this.#pending.delete(id);
    });
  }

  #take(line: string): void {
    const answer = jsonOrNull(line) as HolderAnswer | null;
    if (answer === null) return; // the agent was ended in the middle of a line
    const pending = this.#pending.get(answer.id);
    if ('error' in answer) pending?.reject(this.#error(answer.error));
    else pending?.resolve(answer.text);
  }

  #fail(reason: string): void {
    this.#end ??= reason;
    for (const pending of this.#pending.values()) pending.reject(this.#error(reason));
  }

  #error(reason: string): OperatingError {
    return new OperatingError('HOLDER_FAILED', `the holder of ${this.node} failed: ${reason}.`);
  }
}

/** The lines in the result of `agentStream`. */
export function agentLines(docker: Docker, stream: NodeJS.ReadWriteStream): AgentLines {
  const complaints: string[] = [];
  const output = new PassThrough();
  const errors = new PassThrough();
  errors.on('data', (chunk: Buffer) => void complaints.push(chunk.toString()));
  docker.modem.demuxStream(stream, output, errors);
  const { promise: ended, resolve } = Promise.withResolvers<string>();
  const onEnd = (): void => resolve(`its agent has exited${complaints.length > 0 ? `: ${complaints.join('')}` : ''}`);
  for (const event of ['end', 'close', 'error']) stream.on(event, onEnd);
  return { input: stream, output, ended };
}

/**
 * Attaches to the agent in `container`, before the container starts. The client library would repeat the options as a body, which can reach
 * the agent's input if the engine is behind a proxy.
 */
export function agentStream(container: Docker.Container): Promise<NodeJS.ReadWriteStream> {
  const request = {
    path: `/containers/${container.id}/attach?`,
    method: 'POST',
    isStream: true,
    hijack: true,
    file: Buffer.alloc(0),
    statusCodes: { 200: true },
    options: { stream: true, stdin: true, stdout: true, stderr: true },
  };
  return new Promise((resolve, reject) => {
    (container.modem as Docker['modem']).dial(request, (error, stream) =>
      error === null ? resolve(stream as NodeJS.ReadWriteStream) : reject(error),
    );
  });
}

/** The container options for the agent. It reads requests from standard input, which stays open. */
export function filterAgentOptions(packetFilter: PacketFilter): Docker.ContainerCreateOptions {
  return {
    User: '0:0',
    Entrypoint: [installedInImage.node, holderAgent],
    Cmd: [packetFilter],
    OpenStdin: true,
    StdinOnce: false,
  };
}

export function isFilterAgent({ Command }: Docker.ContainerInfo): boolean {
  return Command.includes(`${posix.dirname(holderAgent)}/`);
}
