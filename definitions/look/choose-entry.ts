import { isSpokenSystem, type SpokenSystem } from '../speaks/spoken-systems.ts';
import { statusBelow, type TriedRequest } from './try-requests.ts';
import { isStore, type SeenService } from './watch-services.ts';

export type WebEntry = Readonly<{ kind: 'web'; service: SeenService; request: TriedRequest }>;
export type StoreEntry = Readonly<{ kind: 'store'; system: SpokenSystem; services: readonly SeenService[] }>;

/** Where the clients go, among `candidates`. `all`: the containers that keep running. Null: none speaks a known protocol. Pure. */
export function chooseEntry(
  candidates: readonly SeenService[],
  all: readonly SeenService[],
): WebEntry | StoreEntry | null {
  const [web, store] = [webEntry(candidates, all), storeEntry(candidates)];
  if (store === null) return web;
  if (web !== null) return isPageOf(store, web) ? store : web;
  // A database that only serves an application cannot stand in for it.
  const hasApplication = candidates.some(
    (one) => !isStore(one) && isPublished(one) && one.names.length > 0 && (one.isBuilt || store.services.length === 1),
  );
  return hasApplication ? null : store;
}

/** The request that enters where those of users do, and reaches most. Pure. */
export function webEntry(candidates: readonly SeenService[], all: readonly SeenService[]): WebEntry | null {
  const rolesOf = (names: readonly string[]): number =>
    new Set(all.flatMap(({ name, role }) => (names.includes(name) ? role : []))).size;
  const entries = candidates.flatMap((service): WebEntry[] => {
    const request = best(
      service.requests.filter((one) => quality(one) > 0 && !isMailServer(service)),
      (one) => [quality(one), rolesOf(one.reaches), service.published.includes(one.port)],
    );
    return request === null ? [] : [{ kind: 'web', service, request }];
  });
  return best(entries, (entry) => signsOfApplication(entry, all));
}

export function isMailServer({ ports, names, calls }: SeenService): boolean {
  return ports.some(({ protocol }) => protocol === 'smtp') && names.length + calls.length === 0;
}

/** An admin page may reach the database too, so no single sign decides. A proxy has the signs of the services behind it. */
function signsOfApplication(entry: WebEntry, all: readonly SeenService[]): readonly (number | boolean)[] {
  const { service, request } = entry;
  const way = [service, ...all.filter((one) => request.reaches.includes(one.name) && one.requests.length > 0)];
  const called = [...request.reaches, ...way.flatMap(({ calls }) => calls)];
  const used = [...called, ...way.flatMap(({ names }) => names)];
  const backEnds = (names: readonly string[]): number =>
    new Set(all.flatMap((one) => (names.includes(one.name) && one.requests.length === 0 ? one.role : []))).size;
  const isBuilt = way.some((one) => one.isBuilt);
  const hasCheck = way.some(({ health }) => health !== null);
  const points = [isBuilt, isBuilt, hasCheck, way.some(isPublished), backEnds(called) > 0, isDeep(entry)];
  return [
    backEnds(used) > 0,
    points.filter(Boolean).length,
    request.status !== null && request.status < 400,
    backEnds(used),
    // People write their application before its tools.
    -Math.min(...way.map(({ order }) => order)),
    quality(request),
    isPublished(service),
    request.reaches.length,
  ];
}

/** Of several systems, the one that no other uses. A proxy speaks like its servers, but has another image and fewer copies. */
function storeEntry(candidates: readonly SeenService[]): StoreEntry | null {
  const systems = new Set(
    candidates.flatMap(({ ports }) => ports.map(({ protocol }) => protocol)).filter(isSpokenSystem),
  );
  const entries = [...systems].map((system): StoreEntry => {
    const speakers = candidates.filter(({ ports }) => ports.some(({ protocol }) => protocol === system));
    const groups = [...Map.groupBy(speakers, ({ image }) => image).values()];
    const most = best(groups, (group) => [group.some(({ hasVolumes }) => hasVolumes), group.length]) ?? [];
    return { kind: 'store', system, services: speakers.filter((one) => most.includes(one) || one.hasVolumes) };
  });
  const isUsed = ({ services }: StoreEntry): boolean =>
    entries
      .flatMap((other) => (other.services === services ? [] : other.services))
      .some(({ names, calls }) => services.some(({ name }) => [...names, ...calls].includes(name)));
  return best(entries, (entry) => [!isUsed(entry), entry.services.length, entry.services.some(isPublished)]);
}

/** Whether the file is about its store, and the web service only shows that. */
function isPageOf({ services }: StoreEntry, web: WebEntry): boolean {
  const { isBuilt, health, order, calls } = web.service;
  if (isBuilt || health !== null || services.every((one) => one.order > order)) return false;
  const isIdle = calls.length === 0 && web.request.reaches.length === 0 && quality(web.request) > 1;
  return services.some(isPublished) ? services.length > 1 || isIdle : services.length > 1 && isIdle;
}

export function isDeep({ request }: WebEntry): boolean {
  return quality(request) === 3 && request.reaches.length > 0;
}

/** 3: a success. 2: a redirect. 1: a refusal. 0: an error, or no answer. */
function quality({ status }: TriedRequest): number {
  return [300, 400, statusBelow].filter((limit) => status !== null && status < limit).length;
}

function isPublished({ published }: SeenService): boolean {
  return published.length > 0;
}

/** The first item with the highest marks. An earlier mark counts more than all later ones. */
function best<Item>(items: readonly Item[], marksOf: (item: Item) => readonly (number | boolean)[]): Item | null {
  const difference = (one: Item, other: Item): number =>
    marksOf(other)
      .map((mark, at) => Number(mark) - Number(marksOf(one)[at]))
      .find((step) => step !== 0) ?? 0;
  return items.toSorted(difference)[0] ?? null;
}
