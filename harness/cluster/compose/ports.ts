import type { ComposeService, PublishedPort } from './compose-file.ts';

/** The ports that a Compose file lists for a container, in its order, separated by commas. */
export const portsLabel = 'ballotproof.ports';

/** The ports that a Compose file publishes for a container, as `host:container`, separated by commas. */
export const publishedLabel = 'ballotproof.published';

/** The TCP ports that a service publishes on fixed ports of the host, as `host:container`. Compose has expanded the ranges. */
export function listedMappings({ ports = [] }: ComposeService): readonly string[] {
  return ports.flatMap((port) => {
    const inside = portInside(port);
    const onHost = String((typeof port === 'object' ? port.published : String(port).split(':').at(-2)) ?? '');
    return inside !== null && /^[1-9]\d*$/.test(onHost) ? [`${onHost}:${inside}`] : [];
  });
}

/** The TCP ports that a service publishes, then those that it exposes, as ports inside the container. */
export function listedPorts({ ports = [], expose = [] }: ComposeService): readonly number[] {
  return [...new Set([...ports, ...expose].map(portInside).filter((port) => port !== null))];
}

/** Null for protocols other than TCP. `published` may be `127.0.0.1:8001:8000`, or a range (its first port is used). */
function portInside(published: PublishedPort): number | null {
  if (typeof published === 'object') return published['protocol'] === 'udp' ? null : published.target;
  const [, port, protocol = 'tcp'] = /(?:^|:)(\d+)(?:-\d+)?(?:\/(\w+))?$/.exec(String(published)) ?? [];
  return port === undefined || protocol !== 'tcp' ? null : Number(port);
}

/** A container's ports as the engine reports them. */
export type ContainerPorts = Readonly<{
  Config: Readonly<{ Labels: Readonly<Record<string, string>>; ExposedPorts?: Readonly<Record<string, object>> }>;
  HostConfig: Readonly<{ PortBindings?: unknown }>;
}>;

type BoundPorts = Readonly<Record<string, readonly Readonly<{ HostPort: string }>[] | null>>;

/** Port on the host → port of the container: those of its Compose file if this project has started it, and those that are `bound`. */
export function publishedPorts(
  labels: Readonly<Record<string, string>>,
  bound: BoundPorts,
): Readonly<Record<number, number>> {
  const listed = labels[publishedLabel]?.split(',').filter((mapping) => mapping !== '') ?? [];
  const actual = Object.entries(bound).flatMap(([port, hosts]) =>
    (hosts ?? []).map(({ HostPort }) => `${HostPort}:${port}`),
  );
  return Object.fromEntries(
    [...listed, ...actual].flatMap((mapping) => {
      const inside = portInside(mapping);
      return inside === null ? [] : [[Number.parseInt(mapping, 10), inside]];
    }),
  );
}

/** The TCP ports of a container: those of its Compose file if this project has started it, the published ones, and the exposed ones. */
export function containerPorts({ Config, HostConfig }: ContainerPorts): readonly number[] {
  const listed = Config.Labels[portsLabel]?.split(',').filter((port) => port !== '') ?? [];
  const known = [...listed, ...Object.keys(HostConfig.PortBindings ?? {}), ...Object.keys(Config.ExposedPorts ?? {})];
  return [...new Set(known.map(portInside).filter((port) => port !== null))];
}
