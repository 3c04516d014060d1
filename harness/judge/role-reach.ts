/** Finds the roles that the operations of a run need. Two things show that: requests that come with operations, and operations that a fault stops. */

import { type Op, pairOps } from '#checker';
import type { Fault, Role, RoleReach, SeenCalls } from '#interfaces';
import { clientsSender, faultType, hitLinks, hitNodes } from '#nemesis';
import { isDenied } from './denied-answers.ts';
import { faultWindows, partsOfWindow } from './fault-windows.ts';
import { coincidence, firstFrom, medianMs, overlap, type Span } from './request-timing.ts';

type Attempt = Span & Readonly<{ f: string; isServed: boolean }>;

/** From its injection to the end of its heal. `proved`: the time in which it was in force; null: it had no effect. */
type Window = Span & Readonly<{ faults: readonly Fault[]; proved: Span | null }>;

/** `kinds`: the attempts of each kind of operation. */
type Course = Readonly<{ kinds: readonly (readonly Attempt[])[]; windows: readonly Window[] }>;

type Reach = RoleReach['reach'];

/** Fewer operations do not show that a role is needed, or that it is not. */
const attemptsMin = { stopped: 3, served: 5 } as const;
/** An operation hangs if it takes this long, and also ten times as long as usual. */
const hangMs = 100;

/** One entry for each role that neither gets the clients nor votes. `calls` undefined: the environment sees no requests. Pure. */
export function roleReach(
  roles: readonly Role[],
  ops: readonly Op[],
  calls: SeenCalls | undefined,
): readonly RoleReach[] {
  const course = courseOf(ops);
  const byRequests = calls && reachByRequests(roles, course, calls);
  return roles
    .filter(({ servesClients, votes }) => !servesClients && votes !== true)
    .map((role): RoleReach => {
      const ofRequests = byRequests === undefined ? 'unseen' : (byRequests.get(role.name) ?? 'unreached');
      const ofFaults = reachByFaults(role, course);
      const isTold = ofRequests === 'reached' || ofRequests === 'dropped';
      const callers = calls?.links.flatMap(({ from, to }) =>
        role.nodes.includes(to) && from !== clientsSender && !role.nodes.includes(from) ? nameOf(from, roles) : [],
      );
      return {
        role: role.name,
        reach: isTold ? ofRequests : (ofFaults ?? ofRequests),
        wasHit: course.windows.some((window) => hits(window, role.nodes)),
        callers: [...new Set(callers)],
      };
    });
}

function courseOf(ops: readonly Op[]): Course {
  const lastNs = ops.at(-1)?.timeNs ?? 0;
  const denied = new Set(ops.filter(isDenied).map(({ index }) => index));
  const attempts = pairOps(ops).map(
    ({ f, type, invokeNs, completeNs, completeIndex }): Attempt => ({
      f,
      fromMs: invokeNs / 1e6,
      toMs: (completeNs ?? lastNs) / 1e6,
      isServed: type === 'ok' && !denied.has(completeIndex ?? -1),
    }),
  );
  return {
    kinds: [...Map.groupBy(attempts, ({ f }) => f).values()].filter((kind) => kind.some(({ isServed }) => isServed)),
    windows: faultWindows(ops).map((window) => ({
      fromMs: window.injectedNs / 1e6,
      toMs: (window.healedNs ?? window.endNs) / 1e6,
      faults: partsOfWindow(window).filter((fault) => fault.kind !== 'overlap' && fault.kind !== 'quorum'),
      proved: window.outcome === 'effective' ? { fromMs: window.startNs / 1e6, toMs: window.endNs / 1e6 } : null,
    })),
  };
}

/** Follows the requests from the clients inwards. So those of a service that no operation reaches, such as an exporter, never count. */
function reachByRequests(
  roles: readonly Role[],
  { kinds, windows }: Course,
  { sinceMs, links }: SeenCalls,
): ReadonlyMap<string, Reach> {
  // An operation that waits for the end of a fault also meets all the logins that follow it.
  const isCalm = (one: Attempt): boolean => one.fromMs >= sinceMs && !windows.some((window) => overlap(window, one));
  const calm = kinds.map((kind) => kind.filter((one) => one.isServed && isCalm(one)));
  const busy = [...kinds.flat(), ...windows].filter(({ toMs }) => toMs >= sinceMs);
  const front = [clientsSender, ...roles.flatMap(({ name, servesClients }) => (servesClients ? name : []))];
  const found = new Map<string, Reach>();
  const passing = new Set(front);
  for (const caller of passing) {
    const callees = new Set(links.flatMap(({ from, to }) => (nameOf(from, roles) === caller ? nameOf(to, roles) : [])));
    for (const callee of callees) {
      if (callee === caller || found.get(callee) === 'reached' || front.includes(callee)) continue;
      const own = links.filter(({ from, to }) => nameOf(from, roles) === caller && nameOf(to, roles) === callee);
      const timesMs = own.flatMap((link) => link.timesMs).toSorted((one, other) => one - other);
      const nodes = roles.find(({ name }) => name === callee)?.nodes ?? [];
      const reach = reachOfLink(timesMs, { calm, busy, healedMs: lastHealMs(windows, nodes) });
      if (reach === 'unreached') continue;
      found.set(callee, reach);
      passing.add(callee);
    }
  }
  return found;
}

function reachOfLink(
  timesMs: readonly number[],
  { calm, busy, healedMs }: Readonly<{ calm: Course['kinds']; busy: readonly Span[]; healedMs: number }>,
): Reach {
  const isMet = ({ fromMs, toMs }: Span): boolean => (timesMs[firstFrom(timesMs, fromMs)] ?? Infinity) <= toMs;
  const ofKinds = calm.map((kind): Reach => {
    const seen = coincidence(kind, timesMs, busy);
    if (seen !== 'caused') return seen === 'unclear' ? 'unseen' : 'unreached';
    const later = kind.filter(({ fromMs }) => fromMs >= healedMs);
    const expected = (later.length * kind.filter(isMet).length) / kind.length;
    if (later.filter(isMet).length > expected / 4) return 'reached';
    return expected >= attemptsMin.served ? 'dropped' : 'unseen';
  });
  const strongest = (['reached', 'dropped', 'unseen'] as const).find((reach) => ofKinds.includes(reach));
  return strongest ?? (calm.flat().length >= attemptsMin.served ? 'unreached' : 'unseen');
}

/** `unseen`: the faults of the role have stopped some operations, but too few. Null: they show nothing. */
function reachByFaults({ nodes }: Role, { kinds, windows }: Course): Reach | null {
  const own = windows.filter(({ faults }) => faults.length > 0 && faults.every((fault) => isOnlyAt(fault, nodes)));
  const others = windows.filter((window) => !own.includes(window));
  const absences = windows.flatMap(({ faults, proved }) => {
    const down = faults.flatMap((fault) => faultType(fault.kind).effect(fault).down ?? []);
    return proved !== null && nodes.every((node) => down.includes(node)) ? proved : [];
  });
  const healedMs = lastHealMs(windows, nodes);
  const counts = kinds.map((kind) => {
    const successes = kind.filter(({ isServed }) => isServed);
    const limitMs = Math.max(hangMs, 10 * medianMs(successes));
    return {
      stopped: new Set(own.flatMap((window) => stoppedIn(window, kind, { others, limitMs }))).size,
      served: successes.filter((one) => absences.some((span) => span.fromMs <= one.fromMs && one.toMs <= span.toMs))
        .length,
      // A cache or a subscriber serves for a while without the role, so it may fail only after the heal.
      failedLater: kind.filter(({ isServed, toMs }) => {
        const hasBegun = ({ fromMs }: Window): boolean => fromMs <= toMs;
        return !isServed && own.some(hasBegun) && !others.some(hasBegun);
      }).length,
      isBack: successes.some(({ fromMs }) => fromMs >= healedMs),
      // An operation that also fails without a fault, such as a comparison, proves nothing by its failures.
      isSteady: kind.every(
        ({ isServed, toMs }) => isServed || toMs < (successes[0]?.toMs ?? 0) || toMs >= (windows[0]?.fromMs ?? 0),
      ),
    };
  });
  if (
    counts.some(
      ({ stopped, served, isBack, isSteady }) =>
        isBack && isSteady && stopped >= attemptsMin.stopped && stopped > 2 * served,
    )
  )
    return 'reached';
  if (counts.some(({ stopped, served }) => stopped > served / 4)) return 'unseen';
  if (counts.some(({ failedLater, isSteady }) => isSteady && failedLater >= attemptsMin.stopped)) return 'unseen';
  const servedAll = counts.reduce((sum, { served }) => sum + served, 0);
  return servedAll >= attemptsMin.served && counts.every(({ served }) => served > 0) ? 'unreached' : null;
}

/** The attempts that failed or hung during a fault. Their kind has worked just before, and no other fault has come since. */
function stoppedIn(
  { fromMs, proved }: Window,
  kind: readonly Attempt[],
  { others, limitMs }: Readonly<{ others: readonly Window[]; limitMs: number }>,
): readonly Attempt[] {
  const before = kind.findLast(({ toMs }) => toMs <= fromMs);
  if (proved === null || before?.isServed !== true) return [];
  return kind.filter((one) => {
    const toMs = Math.min(one.toMs, proved.toMs);
    const isStopped = one.toMs <= proved.toMs ? !one.isServed : toMs - one.fromMs > limitMs;
    return (
      one.fromMs >= fromMs && isStopped && !others.some((other) => overlap(other, { fromMs: before.fromMs, toMs }))
    );
  });
}

function isOnlyAt(fault: Fault, nodes: readonly string[]): boolean {
  const places = placesOf(fault);
  return places.length > 0 && places.every((ends) => ends.some((node) => nodes.includes(node)));
}

function hits({ faults, proved }: Window, nodes: readonly string[]): boolean {
  return (
    proved !== null &&
    faults
      .flatMap(placesOf)
      .flat()
      .some((node) => nodes.includes(node))
  );
}

/** Each node that a fault hits, and the two ends of each link. */
function placesOf(fault: Fault): readonly (readonly string[])[] {
  return [...hitNodes(fault).map((node) => [node]), ...hitLinks(fault).map(({ from, to }) => [from, to])];
}

function lastHealMs(windows: readonly Window[], nodes: readonly string[]): number {
  return Math.max(0, ...windows.flatMap((window) => (hits(window, nodes) ? window.toMs : [])));
}

/** A service without a role has its own name. */
function nameOf(host: string, roles: readonly Role[]): string {
  return roles.find(({ nodes }) => nodes.includes(host))?.name ?? host;
}
