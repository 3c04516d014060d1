import { hash } from 'node:crypto';
import type { Occurrence, Place, ReachedPlace } from '#interfaces';
import { printPlace } from '#nemesis';
import { MS } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import type { OwnFunction } from './own-functions.ts';

type Listed = {
  readonly place: Place;
  count: number;
  readonly occurrences: Occurrence[];
  readonly fingerprint: string;
};

const firstOccurrences = 4;
/** Of each kind. Names of files or lines that no pattern covers must not fill the list. */
const placesMax = 2000;
/** A process is starting for the shorter time, and for the longer one if its node has not accepted a connection yet. */
const startNs = { serving: 20 * MS, waiting: 1000 * MS } as const;

/** The places that a run has reached. */
export class PlaceList {
  readonly #historyNs: number;
  readonly #byKind: Readonly<Record<Place['kind'], Map<string, Listed>>> = {
    call: new Map(),
    function: new Map(),
    line: new Map(),
  };

  /** `historyNs`: the time 0 of the history. */
  constructor(historyNs: number) {
    this.#historyNs = historyNs;
  }

  get all(): readonly ReachedPlace[] {
    return Object.values(this.#byKind).flatMap((places) => [...places.values()]);
  }

  add(thread: Thread, place: Place, functions: readonly OwnFunction[]): void {
    const places = this.#byKind[place.kind];
    const key = printPlace(place);
    if (!places.has(key) && (places.size < placesMax || place.kind === 'function'))
      places.set(key, { place, count: 0, occurrences: [], fingerprint: fingerprintOf(functions) });
    const listed = places.get(key);
    if (listed === undefined) return;
    listed.count += 1;
    const starting = isStarting(thread);
    const isNewKind = !listed.occurrences.some((one) => one.isStarting === starting);
    if (!isNewKind && listed.count > firstOccurrences && !Number.isInteger(Math.log2(listed.count))) return;
    const atNs = thread.world.agenda.nowNs - this.#historyNs;
    listed.occurrences.push({ node: thread.host.name, atNs, isStarting: starting });
  }
}

export function isStarting({ host, process, world }: Thread): boolean {
  const beganNs = (host.main ?? process).beganNs;
  return world.agenda.nowNs - beganNs < (host.uses.isServing ? startNs.serving : startNs.waiting);
}

function fingerprintOf(functions: readonly OwnFunction[]): string {
  return functions.length === 0 ? '' : hash('sha256', functions.map(({ size }) => size).join()).slice(0, 8);
}
