import type Docker from 'dockerode';
import { refusalStatus } from './engine.ts';
import { removeContainer } from './remove-cluster.ts';

/** Whether an image has /bin/sh. It looks into a container with `labels`, which never starts. */
export async function hasShell(
  docker: Docker,
  image: string,
  labels: Readonly<Record<string, string>>,
): Promise<boolean> {
  const options = { Image: image, Cmd: ['true'], NetworkDisabled: true, Labels: { ...labels } };
  const container = await docker.createContainer(options);
  try {
    const answer = (await container.infoArchive({ path: '/bin/sh' })) as Partial<NodeJS.ReadableStream>;
    answer.resume?.();
    return true;
  } catch (error) {
    if (refusalStatus(error) === 404) return false;
    throw error;
  } finally {
    await removeContainer(docker, container.id);
  }
}
