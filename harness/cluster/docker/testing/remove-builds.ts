import type Docker from 'dockerode';
import { unlessRefused } from '../engine.ts';

/** Removes the images with this label (`name=value`), with all their tags. */
export async function removeBuilds(docker: Docker, label: string): Promise<void> {
  for (const { Id } of await docker.listImages({ filters: { label: [label] } })) {
    await unlessRefused([404, 409], () => docker.getImage(Id).remove({ force: true }));
  }
}
