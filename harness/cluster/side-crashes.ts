import { exitText } from '#harness/stored';
import type { Clock, Exit, UnexpectedExit } from '#interfaces';
import type { NodeDriver } from './drivers.ts';
import { isOwnStatus } from './exit.ts';

/** A service of a Compose file that is no node. */
export type SideService = Readonly<{
  name: string;
  /** Tells of each exit from now on, until `signal` aborts. `isRestarted`: its `restart` policy starts it again. */
  watchExits(onExit: (exit: Exit, isRestarted: boolean) => void, signal: AbortSignal): void;
  logTail(): Promise<string>;
  /** As in `NodeDriver`. */
  files: Pick<NodeDriver['files'], 'log'>;
  logStamps: NodeDriver['logStamps'];
  saveLog(): Promise<void>;
}>;

type WatchedExits = Pick<SideService, 'name' | 'watchExits' | 'logTail'>;

type SideCrashesParts = Readonly<{
  clock: Pick<Clock, 'nowNs'>;
  allowedExits: readonly number[];
  onCrash(exit: UnexpectedExit): void;
}>;

/** Reports the first crash of each side service. It gets no faults, but those of the nodes reach it, and it may be a worker of the system. */
export class SideCrashes {
  readonly #parts: SideCrashesParts;
  readonly #over = new AbortController();
  readonly #reports = new Map<string, Promise<void>>();

  constructor(parts: SideCrashesParts) {
    this.#parts = parts;
  }

  /** Call it when the nodes are ready. Until then, a service may exit because it misses one of them. */
  watch(services: readonly WatchedExits[]): void {
    const { signal } = this.#over;
    for (const service of services)
      service.watchExits((exit, isRestarted) => {
        if (signal.aborted || this.#reports.has(service.name) || this.#isIntended(exit, isRestarted)) return;
        this.#reports.set(service.name, this.#report(service, exit));
      }, signal);
  }

  /** Call it before the nodes are stopped. Resolves when all crashes until now are reported. */
  async end(): Promise<void> {
    this.#over.abort();
    await Promise.all(this.#reports.values());
  }

  /** Status 0 is the end of a job. As in a role with `restart`, a policy allows any status that the program has chosen. */
  #isIntended(exit: Exit, isRestarted: boolean): boolean {
    if (!('code' in exit)) return false;
    return exit.code === 0 || this.#parts.allowedExits.includes(exit.code) || (isRestarted && isOwnStatus(exit.code));
  }

  async #report(service: WatchedExits, exit: Exit): Promise<void> {
    const atNs = this.#parts.clock.nowNs();
    const logTail = await service.logTail().catch(() => '');
    this.#parts.onCrash({ node: service.name, atNs, exit, status: exitText(exit), logTail });
  }
}
