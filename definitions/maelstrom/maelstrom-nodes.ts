import { errorMessage, invariant, type Rng, UsageError } from '#foundation';
import type { FailedStart, LineRouter, RouterContext } from '#interfaces';
import { nodeDownError } from '#workloads';
import { within } from '../clients/session-endpoint.ts';
import { NotConnected, type Session } from '../definition.ts';
import type { MaelstromSettings } from './maelstrom-settings.ts';
import type { Body } from './message.ts';
import { protocols, resultOf } from './requests.ts';
import { Router } from './router.ts';
import { topology } from './topology.ts';

export type MaelstromNodesParts = Readonly<{
  name: string;
  nodes: readonly string[];
  workload: string;
  settings: MaelstromSettings;
  rng: Rng;
}>;

/** One start of a node. `refusal`: what was wrong with its answer. */
type Start = { isReady: boolean; refusal: string | null };

export const initSeconds = 10;

/** The nodes of one run as their clients see them: each start gets `init`, and for `broadcast` also `topology`. */
export class MaelstromNodes {
  readonly #parts: MaelstromNodesParts;
  readonly #starts = new Map<string, Start>();
  #opened: Router | null = null;

  constructor(parts: MaelstromNodesParts) {
    this.#parts = parts;
  }

  open(place: RouterContext): LineRouter {
    this.#opened = new Router({ ...this.#parts, ...place, onStart: (node, isFirst) => void this.#init(node, isFirst) });
    return this.#opened;
  }

  isReady(node: string): boolean {
    return this.#router.isUp(node) && this.#starts.get(node)?.isReady === true;
  }

  /** Call it when all nodes are ready for the first time. @throws UsageError */
  async prepare(): Promise<void> {
    const { name, nodes } = this.#parts;
    const tell = (node: string): Promise<void> =>
      within(this.#tellTopology(node), initSeconds * 1000, { message: `no reply within ${initSeconds} s` }).catch(
        (error: unknown) => {
          this.#router.broken.throwIfAborted();
          throw new UsageError(
            `${name}: ${node} did not answer "topology": ${errorMessage(error)}. ${this.#router.hint(node) ?? ''}`.trim(),
          );
        },
      );
    await Promise.all(nodes.map(tell));
  }

  session(node: string, workload: string): Session {
    const request = this.#router.client();
    const protocol = protocols[workload];
    invariant(protocol !== undefined, 'the plan has a workload of Maelstrom', { workload });
    return {
      perform: async (f, value, key = '') => {
        if (!this.isReady(node)) throw new NotConnected(nodeDownError(node));
        const exchange = protocol(f, value, key);
        return resultOf(exchange, await request(node, exchange.body));
      },
    };
  }

  failedStart({ node, exit, log }: FailedStart): Error {
    const { broken } = this.#router;
    if (broken.aborted) return broken.reason as Error;
    const said = log.tail.trim().replaceAll(/\s*\n\s*/g, ' | ');
    const end = said === '' ? 'Its log is empty.' : `Its log ends with: ${said}`;
    const advice =
      this.#starts.get(node)?.refusal ?? this.#router.hint(node) ?? 'Reply with "init_ok", and flush standard output.';
    const when = this.#starts.get(node)?.isReady === true ? 'just after' : 'before';
    const what =
      exit === null
        ? `did not answer "init" within ${initSeconds} s. ${advice}`
        : `${exit} ${when} it answered "init".`;
    return new UsageError(`${this.#parts.name}: ${node} ${what} ${end}`);
  }

  get #router(): Router {
    invariant(this.#opened !== null, 'the environment has opened the router');
    return this.#opened;
  }

  async #init(node: string, isFirst: boolean): Promise<void> {
    const start: Start = { isReady: false, refusal: null };
    this.#starts.set(node, start);
    try {
      await this.#tell(node, { type: 'init', node_id: node, node_ids: this.#parts.nodes });
      if (!isFirst) await this.#tellTopology(node);
      this.#router.admit(node);
      start.isReady = true;
    } catch (error) {
      start.refusal = `It gave this instead of "init_ok": ${errorMessage(error)}.`;
    }
  }

  async #tellTopology(node: string): Promise<void> {
    const { workload, settings, nodes } = this.#parts;
    if (workload === 'broadcast')
      await this.#tell(node, { type: 'topology', topology: topology(settings.topology, nodes) });
  }

  async #tell(node: string, body: Body): Promise<void> {
    resultOf({ body }, await this.#router.client()(node, body));
  }
}
