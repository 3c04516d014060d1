import { existsSync } from 'node:fs';
import { waitUntil } from '#foundation';
import type { FailedStart, RunningCode } from '#interfaces';
import type { DrivenParts } from './driven-node.ts';
import { doNotWait } from './injectors/faulty-node.ts';
import type { Node } from './node.ts';
import type { Incarnation } from './node-ends.ts';
import type { NodeLog } from './node-log.ts';
import { NodeNotReady } from './node-not-ready.ts';
import { nodeProcesses } from './node-processes.ts';
import { runningCode } from './process/running-code.ts';

type ReadinessParts = Pick<DrivenParts, 'system' | 'intervalMs'> &
  Readonly<{
    log: NodeLog;
    current(): Incarnation | null;
    /** Whether the node is down, and nobody will start it. */
    isOver(): boolean;
  }>;

const readyAsksPerInterval = 10;

/** Waits until a node is ready, and explains why it is not. */
export class NodeReadiness {
  /** What it ran when it was first ready; null: that is not known. */
  code: RunningCode | null = null;
  readonly #node: Node;
  readonly #parts: ReadinessParts;

  constructor(node: Node, parts: ReadinessParts) {
    this.#node = node;
    this.#parts = parts;
  }

  async isHealthy(): Promise<boolean> {
    const node = this.#node;
    // Between two lives nobody can ask it. The end of the run shows whether it stays up.
    const mayRest = node.role?.isPortless === true && node.comesBack;
    if (mayRest && (node.lives.hasFinished || (await node.driver.isReachable?.()) === false)) return true;
    return (await node.ask((at) => this.#parts.system.isReady(at))) === true;
  }

  async ready(timeoutMs: number, signal: AbortSignal): Promise<void> {
    if (timeoutMs === doNotWait) return;
    const node = this.#node;
    // Each question may start a client program, so a node that never answers is asked less and less often.
    const everyMs = Math.max(20, Math.round((this.#parts.intervalMs ?? 0) / readyAsksPerInterval));
    const patience = { timeoutMs, everyMs, pauseShare: 1 / 25, signal };
    const isReady = await waitUntil(async () => this.#parts.isOver() || (await this.isHealthy()), patience);
    if (isReady && !this.#parts.isOver()) {
      const current = this.#parts.current();
      if (current !== null) current.recovery = null;
      node.offDisk?.noteReady();
      const { driver } = node;
      if (driver.processes !== undefined)
        this.code ??= runningCode(
          await nodeProcesses(driver),
          driver.kind === 'program' ? driver.files.directory : null,
        );
      return;
    }
    const refusal = node.isRunning ? (this.#parts.system.refusal?.(node.node) ?? null) : null;
    const what =
      this.#parts.current()?.end?.status ??
      `was not ready within ${timeoutMs} ms${refusal === null ? '' : ` (${refusal})`}`;
    if (!node.isClosed) await this.#parts.log.tail();
    const { directory, log } = node.driver.files;
    const advice = existsSync(log)
      ? `Read ${log}.`
      : `It wrote no log, so its container may be unable to write to ${directory}: use another --store, or --environment process.`;
    throw new NodeNotReady(node.node, `${what}. ${advice}`);
  }

  /** The facts about a first start that failed. */
  async failedStart(readyTimeoutMs: number): Promise<FailedStart> {
    const { node, driver, lives } = this.#node;
    const { restarts } = lives;
    const loop = restarts?.isLooping === true ? restarts : null;
    const exit = loop?.status ?? this.#parts.current()?.end?.status ?? null;
    const ports = await (driver.listeningPorts?.() ?? driver.openPorts()).catch(() => null);
    const log = { path: driver.files.log, tail: loop?.logTail ?? (await this.#parts.log.tail()) };
    const seen = { exit, ports, log, hasSurvivors: exit === null ? undefined : await driver.hasSurvivors?.() };
    return { node, driver: driver.kind, readyTimeoutMs, restarts: restarts?.count ?? 0, ...seen };
  }
}
