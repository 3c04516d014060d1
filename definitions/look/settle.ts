import { UsageError } from '#foundation';
import { exitText } from '#harness/stored';
import type { YamlDefinition } from '../schema/key-types.ts';
import { hasSpeaks } from '../speaks/speaks-field.ts';
import { isSpokenSystem } from '../speaks/spoken-systems.ts';
import { chooseEntry, isDeep, type StoreEntry, type WebEntry, webEntry } from './choose-entry.ts';
import { hasWorkload, type Settled, writtenClientRole, type YamlRole } from './settled.ts';
import { systemParts } from './system-parts.ts';
import { statusBelow } from './try-requests.ts';
import { isStore, type SeenService } from './watch-services.ts';

/** `entry` null: the definition has its own clients, and they speak no HTTP. */
export type Settlement = Readonly<{ settled: Settled; entry: WebEntry | StoreEntry | null }>;

/** Where the line of `marks` goes. */
export type PastedPlace = Readonly<{ role: string; port: number }>;

const startSecondsDefault = 60;
const tailLengthMax = 400;

/** The keys that a definition lacks, from what a look has seen. Pure. @throws UsageError if a service has failed, or none can get clients */
export function settle(written: YamlDefinition, seen: readonly SeenService[], pasted?: PastedPlace): Settlement {
  if (pasted === undefined) return settleOpenKeys(written, seen);
  const { role, port } = pasted;
  const keys = { clients: true, port };
  const roles = { ...written.roles, [role]: { ...keys, ...written.roles?.[role] } };
  const { settled, entry } = settleOpenKeys({ ...written, roles }, seen);
  return { entry, settled: { ...settled, roles: { ...settled.roles, [role]: { ...keys, ...settled.roles[role] } } } };
}

function settleOpenKeys(written: YamlDefinition, seen: readonly SeenService[]): Settlement {
  const own = written.roles ?? {};
  const isFixed = ({ role }: SeenService): boolean =>
    Object.keys(own[role] ?? {}).some((key) => key !== 'services' && key !== 'restart');
  const jobs = seen.filter((one) => hasFinished(one) && !isFixed(one));
  const lasting = seen.filter((one) => !jobs.includes(one));
  const entry = entryOf(written, lasting);
  const front = entry === null ? [] : entry.kind === 'web' ? [entry.service] : entry.services;
  const parts = systemParts([...front, ...lasting.filter(isFixed)], lasting);
  refuseFailures(lasting, {
    parts,
    entry,
    isChosen: writtenClientRole(written) !== undefined,
  });
  const clientRole = writtenClientRole(written) ?? front[0]?.role;
  if (clientRole === undefined || (entry === null && !hasWorkload(written))) throw noEntry(lasting);
  // The primary and its replicas may have different commands, but a client needs them in one role.
  const joins = new Set(front.map(({ role }) => role)).size > 1 && entry?.kind === 'store' && !front.some(isFixed);
  const frontRole = joins ? freeName(entry.system, seen) : clientRole;
  const byRole = Map.groupBy(parts, (one) => (joins && front.includes(one) ? frontRole : one.role));
  // The image of a cache has a volume too, which would make it a role that the operations have to reach.
  const checksData = written.marks !== undefined || entry?.kind === 'store';
  const roles = [...byRole].map(([name, nodes]): readonly [string, YamlRole] => {
    const services = [...new Set(nodes.map(({ service }) => service))];
    const isWhole = name in own && seen.every((one) => one.role !== name || nodes.includes(one));
    const restart = nodes.map(({ role }) => own[role]?.restart).find((one) => one !== undefined);
    const keys = name === frontRole ? clientKeys(entry, written) : own[name]?.clients ? {} : serverKeys(nodes);
    const imageHasVolume = checksData && nodes.every((one) => one.imageHasVolume && !one.hasVolumes);
    const all = { ...keys, ...(restart && { restart }), ...(imageHasVolume && { imageHasVolume }) };
    return [name, { ...unwritten(all, own[name]), ...(!isWhole && { services }) }];
  });
  const startSeconds = 2 * Math.ceil(Math.max(...parts.map(({ startMs }) => startMs)) / 1000);
  const keys = {
    ...(entry?.kind !== 'store' && !hasSpeaks(written) && { promisesRecovery: true, load: { rate: '10' } }),
    // A service may refuse requests for a host name that it does not know.
    ...(entry?.kind === 'web' && { headers: { Host: 'localhost' } }),
    ...(entry?.kind === 'web' &&
      !hasWorkload(written) && { operations: { probe: { ...probe(entry.request.path), read: true } } }),
    ...(startSeconds > startSecondsDefault && { startSeconds }),
  };
  const allJobs = [...new Set([...(written.jobs ?? []), ...jobs.map(({ service }) => service)])];
  const settled: Settled = {
    removed: Object.keys(own).filter((name) => !byRole.has(name)),
    aside: [...new Set(lasting.flatMap((one) => (parts.includes(one) ? [] : one.role)))],
    roles: Object.fromEntries(roles.filter(([, role]) => Object.keys(role).length > 0)),
    keys: { ...unwritten(keys, written), ...(jobs.length > 0 && { jobs: allJobs }) },
  };
  return { settled, entry };
}

function entryOf(written: YamlDefinition, all: readonly SeenService[]): Settlement['entry'] {
  const chosen = writtenClientRole(written);
  const candidates = all.flatMap((one) => {
    const { clients, port = written.port } = written.roles?.[one.role] ?? {};
    if (clients === false || (chosen ?? one.role) !== one.role) return [];
    return port === undefined ? one : { ...one, requests: one.requests.filter((request) => request.port === port) };
  });
  const entry = hasSpeaks(written)
    ? chooseEntry(candidates.filter(isStore), all)
    : (hasWorkload(written) ? webEntry : chooseEntry)(candidates, all);
  const whole = (one: SeenService): SeenService => all.find(({ name }) => name === one.name) ?? one;
  if (entry === null) return null;
  return entry.kind === 'web'
    ? { ...entry, service: whole(entry.service) }
    : { ...entry, services: entry.services.map(whole) };
}

function clientKeys(entry: Settlement['entry'], written: YamlDefinition): YamlRole {
  if (entry === null || hasSpeaks(written)) return { clients: true };
  if (entry.kind === 'web')
    return { clients: true, port: entry.request.port, ...unwritten({ ready: probe(entry.request.path) }, written) };
  const { system, services } = entry;
  const ports = services.flatMap((one) => one.ports.flatMap(({ port, protocol }) => (protocol === system ? port : [])));
  return { clients: true, speaks: { system, ports: [...new Set(ports)] } };
}

/** A role is ready when it passes its health check, or else when it listens. A port that is not listed may differ in each start. */
function serverKeys(nodes: readonly SeenService[]): YamlRole {
  const [first = {}, ...others] = nodes.map(({ health, requests, ports, listed }): YamlRole => {
    const check = requests.find(({ port, path }) => path === health?.path && port === (health.port ?? port));
    if (check?.status && check.status < statusBelow) return { port: check.port, ready: probe(check.path) };
    const found = ports.find(({ port, protocol }) => isSpokenSystem(protocol) || listed.includes(port));
    return found === undefined ? {} : { port: found.port };
  });
  return others.every((keys) => JSON.stringify(keys) === JSON.stringify(first)) ? first : {};
}

/** The failed service may be the application itself. So it is only passed over if it has no tie to a system that works. */
function refuseFailures(
  all: readonly SeenService[],
  {
    parts,
    entry,
    isChosen,
  }: Readonly<{ parts: readonly SeenService[]; entry: Settlement['entry']; isChosen: boolean }>,
): void {
  const works = isChosen || (entry?.kind === 'web' && isDeep(entry));
  for (const one of all) {
    const { name, role, end, ports, published, health, requests, names, calls, isBuilt, logTail } = one;
    const hasTies = parts.includes(one) || isBuilt || names.length + calls.length > 0;
    const isMute = ports.length === 0 && (published.length > 0 || health !== null);
    const isBroken = requests.length > 0 && requests.every(({ status }) => (status ?? statusBelow) >= statusBelow);
    const hasCrashed = end !== null && !hasFinished(one);
    const mayBeEntry = !isChosen && (entry === null || (hasTies && (!works || health !== null)));
    if (!(hasCrashed ? hasTies || !works : (isMute || isBroken) && mayBeEntry)) continue;
    const what =
      end !== null
        ? exitText(end)
        : isMute
          ? 'never listened for other hosts'
          : `failed each request (GET ${requests[0]?.path}: ${requests[0]?.status ?? 'no response'})`;
    const tail = logTail.trim().replaceAll('\n', ' / ').slice(-tailLengthMax);
    throw new UsageError(
      `${name} ${what}, without any fault. If your system does not need it, remove the role ${role}. ${tail === '' ? 'Its log is empty.' : `Its log ends with: ${tail}`}`,
    );
  }
}

function noEntry(all: readonly SeenService[]): UsageError {
  if (all.length === 0) return new UsageError('all services have ended by themselves, so none is left to test.');
  const ports = all.flatMap(({ name, ports: own }) => own.map(({ port, protocol }) => `${name}:${port} ${protocol}`));
  return new UsageError(
    `no service that could get the clients speaks plain HTTP or has a bundled client (${ports.join(', ') || 'no port listens'}). Give a role "clients: true", and add "operations" with "tls" or a "client" program.`,
  );
}

function hasFinished({ end }: SeenService): boolean {
  return end !== null && 'code' in end && end.code === 0;
}

function probe(path: string): Readonly<{ request: string; statusBelow: number }> {
  return { request: `GET ${path}`, statusBelow };
}

function freeName(wanted: string, all: readonly SeenService[]): string {
  return all.some(({ name, role }) => name === wanted || role === wanted) ? freeName(`${wanted}-group`, all) : wanted;
}

function unwritten<Keys extends object>(keys: Keys, written: object = {}): Partial<Keys> {
  return Object.fromEntries(Object.entries(keys).filter(([key]) => !Object.hasOwn(written, key))) as Partial<Keys>;
}
