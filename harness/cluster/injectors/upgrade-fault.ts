import type { Fault, ProbeResult, Upgrade } from '#interfaces';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import { doNotWait, type FaultyNode } from './faulty-node.ts';
import type { NodeFaultParts } from './node-fault.ts';
import { waitOnClock } from './wait-on-clock.ts';

/** `patienceMs`: the time for a node to become ready. `graceMs`: its time after SIGTERM. */
export type UpgradeFaultParts = NodeFaultParts<Extract<Fault, { kind: 'upgrade' }>> &
  Readonly<{ upgrade: Upgrade; patienceMs: number; graceMs: number }>;

/** How long a window waits for each node. After that the upgrade goes on in the background, because other faults may have to end first. */
const windowPatienceMs = 10_000;

/**
 * Stops the nodes one by one, and starts them with their data and the upgrade. The next one stops when that one is ready. The proof is a new
 * process, in another image if the upgrade has one. The fault is idle until then, and if all its nodes had the upgrade before.
 */
export class UpgradeFault implements PreparedFault {
  readonly fault: UpgradeFaultParts['fault'];
  readonly #parts: UpgradeFaultParts;
  readonly #upgraded: FaultyNode[] = [];
  #waiting: readonly FaultyNode[] = [];
  #hasSameImage = false;
  #work: Promise<void> = Promise.resolve();
  #isHealing = false;

  constructor(parts: UpgradeFaultParts) {
    this.fault = parts.fault;
    this.#parts = parts;
  }

  async begin(signal: AbortSignal): Promise<void> {
    const { nodes, upgrade, clock, readyTimeoutMs, patienceMs } = this.#parts;
    this.#waiting = nodes.filter(({ node }) => !upgrade.nodes.has(node) && upgrade.unchanged?.includes(node) !== true);
    let isOver = false;
    this.#work = (upgrade.isAtOnce === true ? this.#replaceAll(signal) : this.#roll(signal)).finally(
      () => (isOver = true),
    );
    this.#work.catch(() => undefined); // healing reports it
    if (readyTimeoutMs === doNotWait) return;
    // The first restart is the proof. It needs no other node, but a busy machine may be slow to replace a container.
    await waitOnClock(clock, () => isOver || this.#upgraded.length > 0, { timeoutMs: patienceMs, signal });
    await waitOnClock(clock, () => isOver, { timeoutMs: windowPatienceMs * nodes.length, signal });
  }

  async probe(): Promise<ProbeResult> {
    const { upgrade, clock } = this.#parts;
    const names = this.#upgraded.map(({ node }) => node).join(', ');
    if (this.#isHealing) {
      const healed = (await Promise.all(this.#upgraded.map((node) => becomesHealthy(node, clock)))).every(Boolean);
      return {
        effective: false,
        healed,
        isUnready: !healed,
        evidence: healed ? 'the nodes are ready' : 'a node is not ready',
      };
    }
    if (this.#hasSameImage) return { effective: false, healed: false, evidence: `${upgrade.text} is the same image` };
    if (names !== '') return { effective: true, healed: false, evidence: `${names} restarted with ${upgrade.text}` };
    const isSpared = this.fault.nodes.every((node) => upgrade.unchanged?.includes(node) === true);
    const why = isSpared ? 'the upgrade does not change these nodes' : 'the nodes had the upgrade before';
    const evidence = this.#waiting.length === 0 ? why : 'no node has restarted yet';
    return { effective: true, isIdle: true, healed: false, evidence };
  }

  async heal(signal: AbortSignal): Promise<void> {
    const { upgrade } = this.#parts;
    this.#isHealing = true;
    await this.#work.catch((error: unknown) => {
      if (!(error instanceof Error && error.name === 'AbortError')) throw error;
    });
    if (this.fault.variant === 'keep') return;
    for (const node of this.#upgraded.toReversed()) {
      if (!upgrade.nodes.has(node.node)) continue;
      await this.#stop(node, { isUpgraded: false }, signal);
      await this.#start(node, 'a rollback', signal);
    }
  }

  async #roll(signal: AbortSignal): Promise<void> {
    for (const node of this.#waiting) {
      // A node that has failed by itself is not started, so that its failure stays visible.
      if ((await node.life()) === null && node.comesBack !== true) return;
      await this.#stop(node, { isUpgraded: true }, signal);
      this.#hasSameImage ||=
        this.#parts.upgrade.images?.[node.node] !== undefined && (await node.hasFirstImage?.()) === true;
      await this.#start(node, 'an upgrade', signal, () => this.#upgraded.push(node));
    }
  }

  async #replaceAll(signal: AbortSignal): Promise<void> {
    const lives = await Promise.all(this.#waiting.map((node) => node.life()));
    const running = this.#waiting.filter((node, at) => lives[at] !== null || node.comesBack === true);
    const waves = startWaves(running);
    for (const wave of waves.toReversed())
      await Promise.all(wave.map((node) => this.#stop(node, { isUpgraded: true }, signal)));
    for (const wave of waves)
      await Promise.all(wave.map((node) => this.#start(node, 'an upgrade', signal, () => this.#upgraded.push(node))));
  }

  async #stop(node: FaultyNode, { isUpgraded }: Readonly<{ isUpgraded: boolean }>, signal: AbortSignal): Promise<void> {
    const { upgrade, graceMs } = this.#parts;
    signal.throwIfAborted();
    await node.kill(graceMs);
    if ((await node.life()) !== null) throw new Error(`${node.node} did not end, so it cannot be upgraded`);
    if (isUpgraded) upgrade.nodes.add(node.node);
    else upgrade.nodes.delete(node.node);
    await node.reconfigure?.();
  }

  /** An abort leaves no node down. */
  async #start(node: FaultyNode, from: string, signal: AbortSignal, onStart?: () => void): Promise<void> {
    await node.recover({ fault: this.fault, from, timeoutMs: 0 }, new AbortController().signal);
    onStart?.();
    await node.ready(this.#parts.patienceMs, signal);
  }
}

/** The groups of nodes that start together, in the order that `after` of their roles asks for. */
function startWaves(nodes: readonly FaultyNode[]): readonly (readonly FaultyNode[])[] {
  const later = nodes.filter(({ role }) => nodes.some((other) => role?.after?.includes(other.role?.name ?? '')));
  if (later.length === 0 || later.length === nodes.length) return [nodes];
  return [nodes.filter((node) => !later.includes(node)), ...startWaves(later)];
}
