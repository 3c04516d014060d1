import { chmodSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { storeText } from '#harness/stored';
import type { Clock, FaultInjector } from '#interfaces';

const everyMs = 200;

/** A request is an empty file, whose name ends with the seconds. The controller removes it when all faults are healed. */
const script = `#!/bin/sh
case $1 in '' | . | *[!0-9.]* | *.*.*) echo "usage: $0 SECONDS" >&2; exit 2 ;; esac
request="\${0%/*}/requests/$$-$1"
: >"$request" || exit 1
[ -e "\${0%/*}/served" ] || exit 0 # no fault has begun
tries=0
while [ -e "$request" ] && [ $tries -lt 100 ] && sleep 0.2; do tries=$((tries + 1)); done
exit 0
`;

/** The program in `$ANTITHESIS_STOP_FAULTS`, and the calms that services ask for with it. */
export class StopFaults implements Disposable {
  readonly #folders: string[] = [];
  readonly #inForce = new Set<object>();
  #calm = new AbortController();

  /** Gives the program to the service with this directory. Returns the variable that names it. */
  install(directory: string): Readonly<Record<string, string>> {
    const folder = join(directory, 'stop-faults');
    this.#folders.push(folder);
    mkdirSync(join(folder, 'requests'), { recursive: true });
    storeText(join(folder, 'run'), script);
    chmodSync(join(folder, 'run'), 0o755);
    return { ANTITHESIS_STOP_FAULTS: join(folder, 'run') };
  }

  /** As in `SchedulePerformance`. */
  readonly calm = (): AbortSignal => this.#calm.signal;

  /** The same injector. Through it, this object knows whether a fault is in force. */
  watching(faults: FaultInjector): FaultInjector {
    return {
      inject: async (fault, signal, how) => {
        const mark = {};
        const forget = (): void => void this.#inForce.delete(mark);
        this.#inForce.add(mark);
        const active = await faults.inject(fault, signal, how).catch((error: unknown) => {
          forget();
          throw error;
        });
        return {
          fault,
          probe: (until) => active.probe(until),
          repairs: () => active.repairs?.() ?? [],
          heal: (until) => active.heal(until).finally(forget),
        };
      },
      healAll: (signal, noted) => faults.healAll(signal, noted).finally(() => this.#inForce.clear()),
    };
  }

  /** Answers requests until `signal` aborts. A calm counts from the end of the last heal. */
  async serve(clock: Clock, signal: AbortSignal): Promise<void> {
    for (const folder of this.#folders) storeText(join(folder, 'served'), '');
    for (let untilNs = 0; !signal.aborted; await clock.sleep(everyMs, signal).catch(() => undefined)) {
      const requests = this.#folders.flatMap((folder) =>
        readdirSync(join(folder, 'requests')).map((name) => join(folder, 'requests', name)),
      );
      if (requests.length > 0) this.#calm.abort();
      else if (this.#calm.signal.aborted && clock.nowNs() >= untilNs) this.#calm = new AbortController();
      for (const path of this.#inForce.size === 0 ? requests : []) {
        const seconds = Number(path.split('-').at(-1)) || 0;
        untilNs = Math.max(untilNs, clock.nowNs() + (seconds * 1000 + everyMs) * 1e6);
        rmSync(path, { force: true });
      }
    }
  }

  [Symbol.dispose](): void {
    for (const folder of this.#folders) rmSync(folder, { recursive: true, force: true });
  }
}
