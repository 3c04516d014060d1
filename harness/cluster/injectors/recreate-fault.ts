import { OperatingError, UsageError } from '#foundation';
import type { ActiveFault, Fault, ProbeResult } from '#interfaces';
import type { FaultyNode, Recreation } from './faulty-node.ts';
import { KillFault, type KillParts } from './kill-fault.ts';

/** Stops each node, and gives it a new container. The proof is that of a stop, and that another container has the same volumes. */
export class RecreateFault implements ActiveFault {
  readonly fault: Fault;
  readonly #nodes: readonly FaultyNode[];
  readonly #stop: KillFault;
  readonly #seen: Readonly<{ isNew: boolean; text: string }>[] = [];

  /** @throws UsageError, because a stored plan may come from another environment */
  constructor(parts: KillParts) {
    if (parts.nodes.some((node) => node.recreate === undefined))
      throw new UsageError('these nodes cannot get "recreate"; use a Compose file with --environment sim or docker.');
    this.fault = parts.fault;
    this.#nodes = parts.nodes;
    this.#stop = new KillFault(parts);
  }

  async begin(): Promise<void> {
    await this.#stop.begin();
    for (const node of this.#nodes) {
      if (node.recreate !== undefined && this.#stop.hasKilled(node) && (await node.life()) === null)
        this.#seen.push(compared(node.node, await node.recreate()));
    }
  }

  async probe(): Promise<ProbeResult> {
    const stopped = await this.#stop.probe();
    return {
      ...stopped,
      effective: stopped.effective && this.#seen.filter(({ isNew }) => isNew).length === this.#nodes.length,
      evidence: [stopped.evidence, ...this.#seen.map(({ text }) => text)].join('; '),
    };
  }

  heal(signal: AbortSignal): Promise<void> {
    return this.#stop.heal(signal);
  }
}

/** @throws OperatingError if a volume is lost, so that the system is not blamed for that */
function compared(node: string, { before, after }: Recreation): Readonly<{ isNew: boolean; text: string }> {
  const paths = Object.keys(before.volumes).toSorted();
  const lost = paths.find((path) => after.volumes[path] !== before.volumes[path]);
  if (lost !== undefined)
    throw new OperatingError('VOLUME_LOST', `the new container of ${node} did not get the volume at ${lost}.`);
  if (before.id === after.id) return { isNew: false, text: `${node} still has its old container` };
  const kept = paths.length === 0 ? 'no files' : `only ${paths.join(', ')}`;
  return { isNew: true, text: `${node} has a new container, which keeps ${kept}` };
}
