import { counted } from '#foundation';
import type { ActiveFault, Fault, ProbeResult } from '#interfaces';
import type { FaultyNode } from './faulty-node.ts';
import { KillFault, type KillParts } from './kill-fault.ts';
import type { NodeNetworks, Silence } from './node-networks.ts';

/** Kills each node so that its peers get no FIN and no reset. The proof is that of a kill, and that no packet of the node gets out. */
export class VanishFault implements ActiveFault {
  readonly fault: Fault;
  readonly #nodes: readonly FaultyNode[];
  readonly #kill: KillFault;
  readonly #silence: NonNullable<NodeNetworks['silence']>;
  readonly #silences = new Map<string, Silence>();

  constructor(parts: KillParts, silence: NonNullable<NodeNetworks['silence']>) {
    this.fault = parts.fault;
    this.#nodes = parts.nodes;
    this.#kill = new KillFault(parts);
    this.#silence = silence;
  }

  async begin(): Promise<void> {
    await Promise.all(
      this.#nodes.map(async (node) => {
        // As in a kill, a node that has ended before is left alone.
        if ((await node.life()) !== null || node.comesBack === true)
          this.#silences.set(node.node, await this.#silence(node.node));
      }),
    );
    await this.#kill.begin();
    await Promise.all(Array.from(this.#silences.values(), (silence) => silence.afterKill()));
  }

  async probe(): Promise<ProbeResult> {
    const killed = await this.#kill.probe();
    const seen = await Promise.all(
      Array.from(this.#silences, async ([node, silence]) => ({ node, ...(await silence.observe()) })),
    );
    const texts = seen.map(({ node, isSilent, halfOpen }) =>
      isSilent ? `${node} left ${counted(halfOpen, 'half-open connection')}` : `the peers of ${node} can see its end`,
    );
    return {
      ...killed,
      effective: killed.effective && seen.every(({ isSilent }) => isSilent),
      evidence: [killed.evidence, ...texts].join('; '),
    };
  }

  hasKilled(node: FaultyNode): boolean {
    return this.#kill.hasKilled(node);
  }

  async heal(signal: AbortSignal): Promise<void> {
    await Promise.all(Array.from(this.#silences.values(), (silence) => silence.end()));
    this.#silences.clear();
    await this.#kill.heal(signal);
  }
}
