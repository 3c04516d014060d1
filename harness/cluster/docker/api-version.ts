/** The version of the engine's API that this code is written for. */
const ownVersion = '1.41';

/**
 * The API version to request from an engine that supports `oldest` to `newest`: `ownVersion`, or else the nearest. Without
 * a version, an engine uses its newest one, which may have dropped fields.
 */
export function negotiatedVersion({ oldest, newest }: Readonly<{ oldest: string; newest: string }>): string {
  if (isOlder(newest, ownVersion)) return newest;
  return isOlder(ownVersion, oldest) ? oldest : ownVersion;
}

function isOlder(version: string, other: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [otherMajor = 0, otherMinor = 0] = other.split('.').map(Number);
  return major < otherMajor || (major === otherMajor && minor < otherMinor);
}
