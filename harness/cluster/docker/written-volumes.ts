import { posix } from 'node:path';
import type Docker from 'dockerode';
import { dataFiles } from '../injectors/data-files.ts';
import { withoutState } from '../off-disk-state.ts';

/** The paths of the volumes of a container with a file that is newer than the container. With `only`, it looks at no other paths. */
export async function writtenVolumes(
  container: Docker.Container,
  only?: readonly string[],
): Promise<readonly string[]> {
  const { Mounts, Created } = await container.inspect();
  const written: string[] = [];
  for (const { Type, Source, Destination } of Mounts) {
    const isAsked = only?.some((path) => posix.relative(path, Destination) === '') ?? true;
    const files = Type === 'volume' && isAsked ? await dataFiles(Source) : [];
    const changed = files.filter(({ status }) => status.size > 0 && status.mtimeMs > Date.parse(Created));
    if (changed.some(({ path }) => !withoutState.test(Destination + path.slice(Source.length))))
      written.push(Destination);
  }
  return written;
}
