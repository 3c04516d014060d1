import type Docker from 'dockerode';
import { containerOutput } from '../container-output.ts';
import { filterRights } from '../filter-rights.ts';
import { admitDatagrams } from '../network-guard.ts';
import { removeContainer } from '../remove-cluster.ts';
import { runInContainer } from '../run-in-container.ts';
import { type StartTunnel, tunDevice } from './relayed-links.ts';

type TunnelParts = Readonly<{
  docker: Docker;
  image: string;
  /** The name of the cluster. */
  name: string;
  labels: Readonly<Record<string, string>>;
}>;

/** Starts each tunnel in the network of the container `ownerOf(node)`, in place of the one before. They are removed by the labels of the cluster. */
export function tunnelContainers(
  ownerOf: (node: string) => string,
  { docker, image, name, labels }: TunnelParts,
): StartTunnel {
  const latest = new Map<string, string>();
  const admitted = new Map<string, Promise<void>>();
  return async (node, command, relay) => {
    const admission = admitted.get(relay.host) ?? admitDatagrams(docker, name, relay);
    admitted.set(relay.host, admission);
    await admission;
    const before = latest.get(node);
    if (before !== undefined) await removeContainer(docker, before);
    const container = await docker.createContainer({
      name: `${name}-${node}-tunnel`,
      Image: image,
      Labels: { ...labels },
      Entrypoint: [...command],
      Cmd: [],
      HostConfig: {
        ...filterRights,
        NetworkMode: `container:${ownerOf(node)}`,
        Devices: [{ PathOnHost: tunDevice, PathInContainer: tunDevice, CgroupPermissions: 'rw' }],
      },
    });
    latest.set(node, container.id);
    await container.start();
    return {
      lastOutput: () => containerOutput(container, { tail: 1 }),
      run: (script) => runInContainer(container, script, {}),
    };
  };
}
