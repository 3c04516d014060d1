import { isMailServer } from './choose-entry.ts';
import { isStore, type SeenService } from './watch-services.ts';

/** The containers that belong to the same system as `first`. The others are side services, which get no faults. Pure. */
export function systemParts(first: readonly SeenService[], all: readonly SeenService[]): readonly SeenService[] {
  const parts = new Set(first);
  for (const part of parts)
    for (const other of all) {
      const belongs = other.role === part.role || isNeeded(other, part) || worksOn(other, part);
      if (belongs && !isMailServer(other)) parts.add(other);
    }
  return [...parts];
}

/** A service that is only named may wait for requests that a look does not send. */
function isNeeded({ name }: SeenService, { calls, names, requests }: SeenService): boolean {
  return [...calls, ...names, ...requests.flatMap(({ reaches }) => reaches)].includes(name);
}

/** Whether `other` is a worker, a replica or a second application. A tool has web pages, and comes from somebody else's image. */
function worksOn(other: SeenService, { name, image, names, requests }: SeenService): boolean {
  const hasCalled = other.calls.includes(name);
  const isAsked = other.requests.some(({ reaches }) => reaches.includes(name));
  if (other.isBuilt || isStore(other)) return hasCalled || isAsked || other.names.includes(name);
  // A worker may be silent until its first job. It mostly has the image of its application, and names the same services.
  const isTwin = requests.length > 0 && other.image === image && other.names.some((one) => names.includes(one));
  if (isTwin) return true;
  if (other.requests.length === 0) return hasCalled;
  return other.health !== null && (hasCalled || isAsked);
}
