import { errorMessage, failedStage, UsageError, waitUntil } from '#foundation';
import type {
  ActionAttempt,
  ActionTools,
  ClusterNode,
  FirstSteps,
  NodeAddress,
  ShownRequests,
  SteppedNode,
} from '#interfaces';
import { attemptAction, type DefinedActionParts } from '../defined-actions.ts';
import type { Settings } from '../definition.ts';

/** What a new cluster needs once, such as a database or the list of its members. */
export type DefinedSteps = Readonly<{
  /** Rejects unless the node is far enough for the steps. */
  listens(at: ClusterNode, s: Settings): Promise<unknown>;
  steps: readonly FirstStep[];
}>;

export type FirstStep = Readonly<{
  /** Its file and line. */
  place: string;
  /** Absent: the first node. `others`: all but the first node, which is their `other`. */
  at?: 'leader' | 'all' | 'others' | undefined;
  /** Whether it runs once for each other node. */
  namesOther: boolean;
  /** Whether it has the IP address of its node (default: false). */
  namesAddress?: boolean;
  /** Whether one attempt may take all the time of the step. */
  isSlow: boolean;
  /** One attempt. `started`: the node as its command got it, with the addresses at which it reaches the others. */
  perform(at: ClusterNode, s: Settings, tools: ActionTools, started: ClusterNode): Promise<unknown>;
}>;

export type FirstStepParts = Omit<DefinedActionParts, 'timeoutMs' | 'stop'> &
  Readonly<{
    steps: readonly FirstStep[];
    /** For each step at each node. */
    timeoutMs: number;
    startedAs(at: ClusterNode): ClusterNode;
    requests?: ShownRequests;
    leads(at: NodeAddress): Promise<boolean>;
    /** Whether the steps are meant for a node (default: for all that `perform` gets). */
    isFor?: (at: NodeAddress) => boolean;
  }>;

const retryMs = 500;

/** Performs the steps in order. Each is repeated until it succeeds, because a new cluster refuses much until it has a leader. */
export class DefinedFirstSteps implements FirstSteps {
  /** Whether the nodes of the latest cluster still need the steps. */
  arePending = false;
  readonly #parts: FirstStepParts;

  constructor(parts: FirstStepParts) {
    this.#parts = parts;
  }

  expect(): void {
    this.arePending = true;
  }

  async perform(all: readonly SteppedNode[], signal: AbortSignal): Promise<void> {
    const nodes = all.filter(({ address }) => this.#parts.isFor?.(address) ?? true);
    for (const step of this.#parts.steps) {
      const { at, namesOther } = step;
      const targets =
        at === 'leader'
          ? [await this.#leader(step, nodes, signal)]
          : { first: nodes.slice(0, 1), all: nodes, others: nodes.slice(1) }[at ?? 'first'];
      for (const node of targets) {
        const others = at === 'others' ? nodes.slice(0, 1) : nodes.filter((other) => other !== node);
        for (const other of namesOther ? others : [node]) {
          const attempt = async (): Promise<void> => {
            // The leader may change between attempts.
            const now = at === 'leader' ? ((await this.#leading(nodes)) ?? node) : node;
            await this.#attempt(step, now, other === now ? node : other, signal);
          };
          await this.#repeat(step, attempt, nodes, signal);
        }
      }
    }
    this.arePending = false;
  }

  async #leader(step: FirstStep, nodes: readonly SteppedNode[], signal: AbortSignal): Promise<SteppedNode> {
    const find = async (): Promise<SteppedNode> =>
      (await this.#leading(nodes)) ?? Promise.reject(new Error('no node said that it leads'));
    return this.#repeat(step, find, nodes, signal);
  }

  async #leading(nodes: readonly SteppedNode[]): Promise<SteppedNode | undefined> {
    const answers = await Promise.all(nodes.map(({ address }) => this.#parts.leads(address)));
    return nodes[answers.indexOf(true)];
  }

  async #attempt(step: FirstStep, node: SteppedNode, other: SteppedNode, stop: AbortSignal): Promise<void> {
    const { definition, timeoutMs, startedAs } = this.#parts;
    const { address, runBeside } = node;
    const prepare: ActionAttempt = (at, s, tools) => step.perform(at, s, tools, startedAs(at));
    await attemptAction(
      { name: 'prepare', number: 0, at: address, other: other.address.node, runBeside },
      {
        ...this.#parts,
        definition: { ...definition, actions: { prepare } },
        timeoutMs: step.isSlow ? timeoutMs : undefined,
        stop,
      },
    ).catch((error: unknown) => {
      const said = errorMessage(error);
      throw new Error(`at ${address.node}, ${this.#parts.requests?.explain(said, address.node).error ?? said}`);
    });
  }

  /** @throws UsageError with the last failure */
  async #repeat<Result>(
    { place }: FirstStep,
    attempt: () => Promise<Result>,
    nodes: readonly SteppedNode[],
    signal: AbortSignal,
  ): Promise<Result> {
    const { timeoutMs } = this.#parts;
    const last: { success?: Readonly<{ result: Result }>; failure?: string } = {};
    const isOver = async (): Promise<boolean> => {
      try {
        last.success = { result: await attempt() };
        return true;
      } catch (error) {
        last.failure = errorMessage(error).replace(/\.$/, '');
        return nodes.some(({ isRunning }) => !isRunning);
      }
    };
    await waitUntil(isOver, { timeoutMs, everyMs: retryMs, signal });
    if (last.success !== undefined) return last.success.result;
    signal.throwIfAborted();
    throw new UsageError(
      `${place}: "prepare" did not succeed within ${timeoutMs / 1000} s: ${last.failure}. ${failedStage('readiness')}`,
    );
  }
}
