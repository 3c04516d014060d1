import type Docker from 'dockerode';
import { containerOutput } from '../container-output.ts';
import type { Holder } from '../holder.ts';
import { filterRights } from '../packet-filter.ts';
import { type StartTunnel, tunDevice } from './relayed-links.ts';

type TunnelParts = Readonly<{
  docker: Docker;
  image: string;
  /** The name of the cluster. */
  name: string;
  labels: Readonly<Record<string, string>>;
}>;

/** Starts each tunnel in a container beside its holder. They are removed by the labels of the cluster. */
export function tunnelContainers(
  holders: readonly Holder[],
  { docker, image, name, labels }: TunnelParts,
): StartTunnel {
  return async (node, command) => {
    const container = await docker.createContainer({
      name: `${name}-${node}-tunnel`,
      Image: image,
      Labels: { ...labels },
      Entrypoint: [...command],
      Cmd: [],
      HostConfig: {
        ...filterRights,
        NetworkMode: `container:${holders.find((holder) => holder.node === node)?.id}`,
        Devices: [{ PathOnHost: tunDevice, PathInContainer: tunDevice, CgroupPermissions: 'rw' }],
      },
    });
    await container.start();
    return () => containerOutput(container, { tail: 1 });
  };
}
