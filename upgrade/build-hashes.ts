import type { SystemVersion } from '#interfaces';

/**
 * Whether different hashes show that two builds differ. Up to 0.5.0 a build did not say what was `hashed`. The hash of an image then left out
 * bind mounts and further contexts, and had the id of an image in place of its programs. So the same sources may have another hash today.
 */
export function areHashesComparable(one: SystemVersion, other: SystemVersion): boolean {
  const kinds = [one.hashed, other.hashed];
  return !(kinds.includes(undefined) && kinds.includes('images'));
}
