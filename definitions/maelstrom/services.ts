import type { Rng } from '#foundation';
import { canonicalText } from './exact-json.ts';
import type { Body } from './message.ts';

/** Answers a request. `caller`: its `src`. */
export type Service = (request: Body, caller: string) => Body;

/** A value of a key, with the logical time of its write. */
type Version = Readonly<{ value: unknown; time: number }>;

export const serviceNames: readonly string[] = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'];

const sequentialStates = 32;

/** The services that nodes can use, by name. No fault hits them. */
export function services(rng: Rng): ReadonlyMap<string, Service> {
  let stamp = 0;
  return new Map([
    ['lin-kv', sequentialStore(1, rng.fork('lin-kv'))],
    ['seq-kv', sequentialStore(sequentialStates, rng.fork('seq-kv'))],
    ['lww-kv', lastWriteWinsStore(rng.fork('lww-kv'))],
    ['lin-tso', (request) => (request['type'] === 'ts' ? { type: 'ts_ok', ts: stamp++ } : unsupported(request))],
  ]);
}

/** A request that changes nothing may see any of the last `states`, but none before the last one of its caller. Others see the latest. */
function sequentialStore(states: number, rng: Rng): Service {
  const versionsOf = new Map<string, readonly Version[]>();
  const seenBy = new Map<string, number>();
  let now = 0;
  return (request, caller) => {
    const key = canonicalText(request['key']);
    const versions = versionsOf.get(key) ?? [];
    const then = rng.int(Math.max(seenBy.get(caller) ?? 0, now - states + 1), now);
    const old = perform(
      request,
      versions.findLast(({ time }) => time <= then),
    );
    const { reply, written } = old.written === undefined ? old : perform(request, versions.at(-1));
    if (written !== undefined) versionsOf.set(key, [...versions.slice(-states), { ...written, time: ++now }]);
    seenBy.set(caller, old.written === undefined ? then : now);
    return reply;
  };
}

/** Each request goes to one of two replicas. Before half of them, that one learns the writes of the other. */
function lastWriteWinsStore(rng: Rng): Service {
  const newReplica = () => ({ clock: 0, versions: new Map<string, Version>(), unsent: new Map<string, Version>() });
  const one = newReplica();
  const other = newReplica();
  return (request) => {
    const [own, peer] = rng.fraction() < 0.5 ? [one, other] : [other, one];
    if (rng.fraction() < 0.5) {
      for (const [key, version] of peer.unsent)
        if (version.time > (own.versions.get(key)?.time ?? -1)) own.versions.set(key, version);
      peer.unsent.clear();
      own.clock = Math.max(own.clock, peer.clock);
    }
    const key = canonicalText(request['key']);
    const { reply, written } = perform(request, own.versions.get(key));
    if (written === undefined) return reply;
    // The half breaks ties, so that the replicas converge.
    const version = { ...written, time: ++own.clock + (own === one ? 0 : 0.5) };
    for (const versions of [own.versions, own.unsent]) versions.set(key, version);
    return reply;
  };
}

/** `written` is absent if the value stays the same. */
function perform(
  request: Body,
  current: Version | undefined,
): Readonly<{ reply: Body; written?: Pick<Version, 'value'> }> {
  const { type, value, from, to, create_if_not_exists: creates } = request;
  const holds = (expected: unknown): boolean =>
    current !== undefined && canonicalText(current.value) === canonicalText(expected);
  const write = (next: unknown) => ({
    reply: { type: `${String(type)}_ok` },
    ...(!holds(next) && { written: { value: next ?? null } }),
  });
  if (type === 'write') return write(value);
  if (type !== 'read' && type !== 'cas') return { reply: unsupported(request) };
  if (current === undefined)
    return type === 'cas' && creates === true ? write(to) : { reply: error(20, 'key does not exist') };
  if (type === 'read') return { reply: { type: 'read_ok', value: current.value } };
  return holds(from)
    ? write(to)
    : { reply: error(22, `current value ${canonicalText(current.value)} is not ${canonicalText(from)}`) };
}

function unsupported({ type }: Body): Body {
  return error(10, `this service has no request ${canonicalText(type)}`);
}

function error(code: number, text: string): Body {
  return { type: 'error', code, text };
}
