/** A container as the engine reports it: the fields that give names to it and to other containers. */
export type NamedContainer = Readonly<{
  Id: string;
  Name: string;
  Config: Readonly<{ Hostname: string; Domainname?: string }>;
  HostConfig: Readonly<{ Links?: readonly string[] | null; ExtraHosts?: readonly string[] | null }>;
  NetworkSettings: Readonly<{ Networks: Readonly<Record<string, NamedEndpoint>> }>;
}>;

type NamedEndpoint = Readonly<{
  IPAddress: string;
  Aliases?: readonly string[] | null;
  Links?: readonly string[] | null;
}>;

const shortIdLength = 12;

/** Every host name and address of a container, including the names that `peers` give it with `links` and `extra_hosts`. */
export function hostNames(container: NamedContainer, peers: readonly NamedContainer[]): readonly string[] {
  const { Id, Name, Config, NetworkSettings } = container;
  const name = Name.replace(/^\//, '');
  const networks = Object.entries(NetworkSettings.Networks);
  const addresses = networks.map(([, { IPAddress }]) => IPAddress);
  const own = [name, Config.Hostname, Id.slice(0, shortIdLength)];
  // The engine also resolves NAME.NETWORK.
  const inNetworks = networks.flatMap(([network, { Aliases }]) =>
    [...own, ...(Aliases ?? [])].flatMap((alias) => [alias, `${alias}.${network}`]),
  );
  const given = peers.flatMap(givenNames).filter(({ target }) => [name, Id, ...addresses].includes(target));
  const inDomain = Config.Domainname ? [`${Config.Hostname}.${Config.Domainname}`] : [];
  const all = [...own, Id, ...inDomain, ...inNetworks, ...given.map(({ alias }) => alias), ...addresses];
  return [...new Set(all)].filter((host) => host !== '');
}

/** A link is `container:alias` or `/container:/peer/alias`; an extra host is `alias:address` or `alias=address`. */
function givenNames({
  HostConfig,
  NetworkSettings,
}: NamedContainer): readonly Readonly<{ alias: string; target: string }>[] {
  const links = [HostConfig, ...Object.values(NetworkSettings.Networks)].flatMap(({ Links }) => Links ?? []);
  return [
    ...links
      .map((link) => link.split(':').map((part) => part.replace(/^.*\//, '')))
      .map(([target = '', alias = '']) => ({ alias, target })),
    ...(HostConfig.ExtraHosts ?? [])
      .map((host) => host.split(/[:=]/))
      .map(([alias = '', target = '']) => ({ alias, target })),
  ];
}
