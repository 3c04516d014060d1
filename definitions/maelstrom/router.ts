import { NodeLost, type Rng, SystemClock, UsageError } from '#foundation';
import type { LineRouter, LinkObservation, LinkTraffic, NodeLines, RoutedMessage, RouterContext } from '#interfaces';
import { clientsSender, HeldMessages, type Link } from '#nemesis';
import { nodeDownError } from '#workloads';
import { printExactly } from './exact-json.ts';
import type { MaelstromSettings } from './maelstrom-settings.ts';
import { type Body, type Message, newMessage, quoted, readMessage } from './message.ts';
import { MessageLoop } from './message-loop.ts';
import { type Service, services } from './services.ts';
import { Traffic } from './traffic.ts';

/** `name`: of the program. `onStart`: called at each start of a node, before it gets any message. */
export type RouterParts = RouterContext &
  Readonly<{
    name: string;
    nodes: readonly string[];
    settings: MaelstromSettings;
    rng: Rng;
    onStart(node: string, isFirst: boolean): void;
  }>;

/**
 * One start of a node. `unfinished`: its output after the last line break. `stray`: its last message that no client waited for. `isDeaf`: it
 * gets nothing from its peers yet.
 */
type Life = { readonly write: (text: string) => void; unfinished: string; stray: string | null; isDeaf: boolean };

type Request = Readonly<{ node: string; id: number; reply: PromiseWithResolvers<Body> }>;

const lineLengthMax = 2 ** 26;

/** The network of Maelstrom: it carries lines between nodes, clients and services, with a latency for each. */
export class Router implements LineRouter {
  readonly gate: HeldMessages = new HeldMessages(() => undefined);
  readonly #parts: RouterParts;
  readonly #services: ReadonlyMap<string, Service>;
  readonly #traffic: Traffic;
  readonly #latencies: Rng;
  /** Null in real time, where a run ends at its time limit whatever the nodes send. */
  readonly #loop: MessageLoop | null;
  readonly #clock = new SystemClock();
  readonly #broken = new AbortController();
  readonly #lives = new Map<string, Life>();
  /** The input of the nodes that have never started. */
  readonly #early: Map<string, string[]>;
  /** The latest request of each client; null: it has no open one. */
  readonly #clients = new Map<string, Request | null>();
  readonly #cuts = new Map<object, ReadonlySet<string>>();
  /** By link, since it was last cut. */
  readonly #dropped = new Map<string, number>();
  readonly #timers = new Set<NodeJS.Timeout>();
  #firstHint: string | null = null;
  #messages = 0;
  #hasEnded = false;

  constructor(parts: RouterParts) {
    this.#parts = parts;
    this.#services = services(parts.rng);
    this.#traffic = new Traffic(parts.directory, parts.settings.logs);
    this.#latencies = parts.rng.fork('latencies');
    this.#loop = parts.isVirtual === true ? new MessageLoop(parts.nodes.length) : null;
    this.#early = new Map(parts.nodes.map((node) => [node, []]));
  }

  get broken(): AbortSignal {
    return this.#broken.signal;
  }

  attach(node: string, write: (text: string) => void): NodeLines {
    const early = this.#early.get(node);
    const life: Life = { write, unfinished: '', stray: null, isDeaf: early === undefined };
    this.#early.delete(node);
    this.#lives.set(node, life);
    this.#parts.onStart(node, early !== undefined);
    for (const line of early ?? []) write(line);
    return {
      take: (output) => this.#take(node, life, output),
      end: () => {
        if (this.#lives.get(node) !== life) return;
        this.#noteHint(node);
        this.#lives.delete(node);
        for (const request of this.#clients.values())
          if (request?.node === node) request.reply.reject(new Error(nodeDownError(node)));
      },
    };
  }

  /** Lets a restarted node hear its peers. Before its `init` is done, their messages would only crash it. */
  admit(node: string): void {
    const life = this.#lives.get(node);
    if (life !== undefined) life.isDeaf = false;
  }

  isUp(node: string): boolean {
    return this.#lives.has(node);
  }

  /** What may explain why a running node does not answer; null: nothing does. */
  hint(node: string): string | null {
    const { unfinished = '', stray = null } = this.#lives.get(node) ?? {};
    if (unfinished !== '') return `It printed ${quoted(unfinished)} without a line break.`;
    return stray === null ? null : `Its message ${quoted(stray)} lacks the "msg_id" of the request as "in_reply_to".`;
  }

  /** A new client, which has one request at a time. Its requests have no time limit. */
  client(): (node: string, body: Body) => Promise<Body> {
    const name = `c${this.#clients.size}`;
    let id = 0;
    this.#clients.set(name, null);
    return (node, body) => {
      const reply = Promise.withResolvers<Body>();
      this.#clients.set(name, { node, id: ++id, reply });
      this.#loop?.advance(this.#clock.nowNs());
      this.#send(name, newMessage(name, node, { ...body, msg_id: id }));
      return reply.promise;
    };
  }

  async cut(owner: object, links: readonly Link[]): Promise<void> {
    this.#cuts.set(owner, new Set(links.map(linkName)));
    for (const link of links) this.#dropped.set(linkName(link), 0);
  }

  async restore(owner: object): Promise<void> {
    this.#cuts.delete(owner);
  }

  async observe(links: readonly Link[]): Promise<readonly LinkObservation[]> {
    return links.map((link) => (this.#isCut(linkName(link)) ? 'cut' : 'passes'));
  }

  async traffic(links: readonly Link[]): Promise<LinkTraffic> {
    return { stopped: links.reduce((sum, link) => sum + (this.#dropped.get(linkName(link)) ?? 0), 0), bypassed: [] };
  }

  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    for (const timer of this.#timers) clearTimeout(timer);
    for (const node of this.#lives.keys()) this.#noteHint(node);
    this.#traffic.store(this.#firstHint);
  }

  #noteHint(node: string): void {
    const hint = this.hint(node);
    if (hint !== null) this.#firstHint ??= `${node} may have caused the timeouts. ${hint}`;
  }

  #take(node: string, life: Life, output: string): void {
    if (this.#hasEnded || this.broken.aborted) return;
    const lines = output.split('\n');
    lines[0] = life.unfinished + lines[0];
    life.unfinished = lines.pop() ?? '';
    if (life.unfinished.length > lineLengthMax) return this.#break(node, 'printed 64 MiB without a line break.');
    this.#loop?.advance(this.#clock.nowNs());
    for (const line of lines) {
      const message = readMessage(line, this.#isKnown);
      if (typeof message === 'string') return this.#break(node, message);
      // A node may ask its peers for its state before it answers `init`.
      if (this.#lives.has(message.dest)) life.isDeaf = false;
      this.#send(node, message);
    }
  }

  readonly #isKnown = (name: string): boolean =>
    this.#parts.nodes.includes(name) || this.#clients.has(name) || this.#services.has(name);

  #break(node: string, sentence: string): void {
    this.#broken.abort(new UsageError(`${this.#parts.name}: ${node} ${sentence}`));
  }

  /** `sender`: who really sends it. A node that forwards a request may keep the client as `src`. */
  #send(sender: string, message: Message): void {
    if (this.#hasEnded || this.broken.aborted) return;
    const { dest, line } = message;
    const group = this.#clients.has(sender) || this.#clients.has(dest) ? 'clients' : 'servers';
    const numbered = `{"id":${this.#messages++},${line.slice(1)}`;
    const capture = this.#capturing(sender, message);
    const arrive = (): void => {
      const link = linkName({ from: this.#linkEnd(sender), to: this.#linkEnd(dest) });
      const fate = this.#isCut(link) ? 'cut' : this.#hears(dest, sender) ? 'delivered' : 'closed';
      capture?.(fate);
      this.#loop?.arrived(dest);
      if (fate === 'cut') this.#dropped.set(link, (this.#dropped.get(link) ?? 0) + 1);
      if (fate !== 'closed') this.#traffic.note(fate === 'cut' ? 'dropped' : 'received', group, numbered);
      if (fate === 'delivered') this.#deliver(sender, message, numbered);
    };
    this.#traffic.note('sent', group, numbered);
    if (this.#traffic.beginsStorm()) process.stderr.write(`warning: ${stormText(sender, message)}\n`);
    const cause = this.#loop?.sent(group === 'servers' && !this.#services.has(sender) ? sender : null, message) ?? null;
    if (cause !== null) return this.#broken.abort(new NodeLost(cause));
    if (this.gate.holds(sender, dest) && [sender, dest].every((end) => this.#parts.nodes.includes(end))) {
      const deliver = (): void => {
        this.#loop?.advance(this.#clock.nowNs());
        if (!this.#hasEnded) arrive();
      };
      // The network of Maelstrom reorders messages but never repeats one, as if each had a connection of its own.
      return this.gate.add({ from: sender, to: dest, connection: message, deliver });
    }
    const delayMs = group === 'clients' ? 0 : this.#latencyMs();
    if (delayMs === 0) return arrive();
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      this.#loop?.advance(this.#clock.nowNs());
      arrive();
    }, delayMs);
    this.#timers.add(timer);
  }

  #hears(receiver: string, sender: string): boolean {
    if (!this.#parts.nodes.includes(receiver) || this.#early.has(receiver)) return true;
    const life = this.#lives.get(receiver);
    return life !== undefined && !(life.isDeaf && this.#parts.nodes.includes(sender));
  }

  #deliver(sender: string, { src, dest, body, line }: Message, numbered: string): void {
    const service = this.#services.get(dest);
    const request = this.#clients.get(dest);
    if (service !== undefined) {
      if (this.#services.has(src)) return; // two services would answer each other for ever
      this.#send(dest, newMessage(dest, src, { ...service(body, src), in_reply_to: body['msg_id'] }));
    } else if (request === undefined) {
      this.#early.get(dest)?.push(`${numbered}\n`);
      this.#lives.get(dest)?.write(`${numbered}\n`);
    } else if (request !== null && request.id === body['in_reply_to']) {
      this.#clients.set(dest, null);
      this.#loop?.answered();
      request.reply.resolve(body);
    } else {
      const life = this.#lives.get(sender);
      const isLate = typeof body['in_reply_to'] === 'number' && body['in_reply_to'] <= (request?.id ?? Infinity);
      if (life !== undefined && !isLate) life.stray = line;
    }
  }

  /** Takes the fate of a message that is sent now. The diagram shows its body, with the type first. */
  #capturing(sender: string, { src, dest, body }: Message): ((fate: RoutedMessage['fate']) => void) | null {
    const { capture } = this.#parts;
    if (capture === undefined) return null;
    const sentNs = this.#clock.nowNs();
    const endOf = (name: string): string | number => (this.#clients.has(name) ? Number(name.slice(1)) : name);
    const text = printExactly({ type: body['type'], ...body }) + (src === sender ? '' : ` with src ${src}`);
    return (fate) =>
      capture({ from: endOf(sender), to: endOf(dest), text, tookNs: this.#clock.nowNs() - sentNs, fate });
  }

  #latencyMs(): number {
    const { latencyMs: meanMs, distribution } = this.#parts.settings;
    if (distribution === 'constant') return meanMs;
    const fraction = this.#latencies.fraction();
    return Math.round(meanMs * (distribution === 'uniform' ? 2 * fraction : -Math.log(1 - fraction)));
  }

  #linkEnd(name: string): string {
    return this.#clients.has(name) ? clientsSender : name;
  }

  #isCut(link: string): boolean {
    for (const links of this.#cuts.values()) if (links.has(link)) return true;
    return false;
  }
}

function stormText(sender: string, { line }: Message): string {
  return `the nodes send thousands of messages for each request, so this test will be slow. Do they pass one on for ever? ${sender} sent ${quoted(line)}`;
}

function linkName({ from, to }: Link): string {
  return `${from} ${to}`;
}
