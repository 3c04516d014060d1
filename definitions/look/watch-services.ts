import { SystemClock, waitUntil } from '#foundation';
import type { ServiceState, WatchedService } from '#interfaces';
import { type PortProtocol, portProtocol } from '../speaks/port-protocol.ts';
import { isSpokenSystem } from '../speaks/spoken-systems.ts';
import type { DeclaredService } from './declared-service.ts';
import { type TriedRequest, tryRequests } from './try-requests.ts';

/** `startMs`: the time that the definition allows for a start. `host`: the header of the requests. */
export type LookRequest = Readonly<{
  services: readonly DeclaredService[];
  startMs: number;
  isVirtual: boolean;
  host: string;
}>;

/** What one start without faults has shown of a container. */
export type SeenService = DeclaredService &
  Pick<ServiceState, 'end'> &
  Readonly<{
    /** Its listed ports come first. */
    ports: readonly Readonly<{ port: number; protocol: PortProtocol }>[];
    /** When it first listened; 0: it never did. */
    startMs: number;
    /** The containers that it has called before it got any request. */
    calls: readonly string[];
    requests: readonly TriedRequest[];
    imageHasVolume: boolean;
    logTail: string;
  }>;

type Watched = {
  readonly declared: DeclaredService;
  readonly live: WatchedService;
  state: ServiceState;
  changedMs: number;
  startMs: number;
};

/** The wait for a service that should listen, unless the definition allows more. */
const serverMs = 120_000;
/** Only time tells a slow job from a worker. Simulated time is cheap. */
const portlessMs = { short: 30_000, long: 180_000 } as const;
const firstAnswerMs = 20_000;
/** A server opens its ports one after another, and may never open some that the file lists. */
const quietMs = { complete: 2000, incomplete: 15_000 } as const;

/** Waits until the services have started or ended, and then asks each port. */
export async function watchServices(
  request: LookRequest,
  services: readonly WatchedService[],
  signal: AbortSignal,
): Promise<readonly SeenService[]> {
  const all = request.services.flatMap((declared): Watched[] => {
    const live = services.find(({ name }) => name === declared.name);
    const state = { address: '', ports: [], restarts: 0, end: null };
    return live === undefined ? [] : [{ declared, live, state, changedMs: 0, startMs: 0 }];
  });
  const calls = await waitForStart(all, request, signal);
  const protocols = await Promise.all(all.map(portsOf));
  const seen: SeenService[] = [];
  for (const [index, { declared, live, state, startMs }] of all.entries()) {
    const ports = protocols[index] ?? [];
    const others = all.flatMap((other) => (other.live !== live && other.state.ports.length > 0 ? other.live : []));
    const requests: TriedRequest[] = [];
    // One at a time, so that the traffic has one cause.
    for (const { port } of isStore({ ports }) ? [] : ports.filter(({ protocol }) => protocol === 'http')) {
      const target = { name: live.name, address: state.address, port, host: request.host, paths: declared.paths };
      requests.push(...(await tryRequests(target, { others, patienceMs: request.startMs, signal })));
    }
    const called = services.map(({ name }) => name).filter((name) => calls.has(`${live.name}>${name}`));
    const { end } = await live.state();
    const [imageHasVolume, logTail] = [await live.imageHasVolume(), await live.logTail()];
    seen.push({ ...declared, end, ports, startMs, calls: called, requests, imageHasVolume, logTail });
  }
  return seen;
}

/** Whether it is a part of a database or of a broker. Its web pages are not for users. */
export function isStore({ ports }: Pick<SeenService, 'ports'>): boolean {
  return ports.some(({ protocol }) => isSpokenSystem(protocol) || protocol === 'redis-sentinel');
}

/** Returns the calls meanwhile, as `caller>callee`. */
async function waitForStart(
  all: readonly Watched[],
  request: LookRequest,
  signal: AbortSignal,
): Promise<ReadonlySet<string>> {
  const clock = new SystemClock();
  const calls = new Set<string>();
  const limitMs = Math.max(request.startMs, serverMs);
  const hasStarted = async (one: Watched): Promise<boolean> => {
    const { name, published, listed, health, restartsAlways } = one.declared;
    const state = await one.live.state();
    const { callers, callees } = await one.live.contacts();
    for (const caller of callers) calls.add(`${caller}>${name}`);
    for (const callee of callees) calls.add(`${name}>${callee}`);
    const nowMs = clock.nowNs() / 1e6;
    if (JSON.stringify(state) !== JSON.stringify(one.state)) [one.state, one.changedMs] = [state, nowMs];
    if (state.end !== null) return true;
    if (state.ports.length > 0) {
      one.startMs ||= Math.ceil(nowMs);
      const awaited = health?.port ? [health.port] : listed;
      if (awaited.length > 0 && !awaited.some((port) => state.ports.includes(port))) return nowMs > request.startMs;
      const isComplete = listed.every((port) => state.ports.includes(port));
      return nowMs - one.changedMs >= quietMs[isComplete ? 'complete' : 'incomplete'];
    }
    const isServer =
      published.length > 0 || health !== null || all.some(({ declared }) => declared.names.includes(name));
    return (
      nowMs > Math.max(isServer ? limitMs : 0, portlessMs[request.isVirtual && !restartsAlways ? 'long' : 'short'])
    );
  };
  const patience = { timeoutMs: Math.max(limitMs, portlessMs.long), everyMs: 500, pauseShare: 1 / 25, signal };
  await waitUntil(async () => (await Promise.all(all.map(hasStarted))).every(Boolean), patience);
  return calls;
}

/** An application may set up its database in its first request, which a second one must not disturb. So the main port gets more time. */
async function portsOf({ declared: { listed }, state: { address, ports } }: Watched): Promise<SeenService['ports']> {
  const inOrder = new Set([...listed.filter((port) => ports.includes(port)), ...ports.toSorted((a, b) => a - b)]);
  const asked = [...inOrder].map(async (port, at) => ({
    port,
    protocol: await portProtocol(address, port, at === 0 ? firstAnswerMs : undefined),
  }));
  return (await Promise.all(asked)).filter(({ protocol }) => protocol !== 'closed');
}
