import { OperatingError } from '#foundation';
import type { ClusterNode, CustomFault, Fault, NodeControl, ProbeResult } from '#interfaces';
import type { PreparedFault } from './begun-faults.ts';
import type { FaultyNode } from './faulty-node.ts';
import { nodeNamed } from './node-fault.ts';

type CustomFaultParts = Readonly<{
  fault: Extract<Fault, { kind: 'own' }>;
  definition: CustomFault | undefined;
  nodes: readonly FaultyNode[];
  places: readonly ClusterNode[];
  settings: NodeControl['settings'];
  readyTimeoutMs: number;
}>;

/** A custom fault from a definition. It is healed when the definition has healed it and every victim is ready. */
export class DefinedFault implements PreparedFault {
  readonly fault: Fault;
  readonly #parts: CustomFaultParts;
  readonly #definition: CustomFault;

  constructor(parts: CustomFaultParts) {
    const { fault, definition } = parts;
    if (definition === undefined) throw new OperatingError('UNKNOWN_FAULT', `the fault ${fault.name} is not defined.`);
    this.fault = fault;
    this.#parts = parts;
    this.#definition = definition;
  }

  async begin(): Promise<void> {
    await this.#definition.inject(this.#control(new AbortController().signal), this.#victims);
  }

  async probe(signal: AbortSignal): Promise<ProbeResult> {
    const { isInForce, evidence } = await this.#definition.probe(this.#control(signal), this.#victims);
    const areReady = await Promise.all(this.#victims.map(({ name }) => this.#node(name).isHealthy()));
    return { effective: isInForce, healed: !isInForce && areReady.every(Boolean), evidence };
  }

  async heal(signal: AbortSignal): Promise<void> {
    await this.#definition.heal(this.#control(signal), this.#victims);
    const { readyTimeoutMs } = this.#parts;
    await Promise.all(this.#victims.map(({ name }) => this.#node(name).ready(readyTimeoutMs, signal)));
  }

  get #victims(): readonly ClusterNode[] {
    const { fault, places } = this.#parts;
    return places.filter(({ name }) => fault.nodes.includes(name));
  }

  #control(signal: AbortSignal): NodeControl {
    const { places, settings, readyTimeoutMs } = this.#parts;
    return {
      nodes: places,
      settings,
      run: async ({ name }, script) => this.#node(name).runBeside?.(script) ?? refuse(`${name} has no container.`),
      replaceImage: async ({ name }, image) => {
        const node = this.#node(name);
        await (node.replaceImage?.(image) ??
          refuse(`${name} is simulated, in a pod or defined elsewhere, so its image cannot be replaced.`));
        await node.start(readyTimeoutMs, signal);
      },
      hasFirstImage: async ({ name }) => this.#node(name).hasFirstImage?.() ?? true,
      kill: ({ name }) => this.#node(name).kill(),
      start: ({ name }, as = 'restart') => this.#node(name).start(readyTimeoutMs, signal, as),
    };
  }

  #node(name: string): FaultyNode {
    return nodeNamed(name, this.#parts.nodes);
  }
}

function refuse(reason: string): never {
  throw new OperatingError('FAULT_IMPOSSIBLE', reason);
}
