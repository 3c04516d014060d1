/**
 * A guard keeps the containers of closed networks from a machine that has an address there. Its rules stand in the packet filter of that
 * machine, where no service can change them, and match only the packets of these networks. They last as long as the guard runs.
 */
import type Docker from 'dockerode';
import { allOrFirstFailure, OperatingError } from '#foundation';
import type { Address } from '#interfaces';
import { networksOfCluster } from './closed-network.ts';
import { ownContainer } from './controller/own-container.ts';
import { unlessRefused } from './engine.ts';
import { filterRights } from './filter-rights.ts';
import type { PacketFilter } from './holder/protocol.ts';
import { clusterLabel } from './labels.ts';
import { runInContainer } from './run-in-container.ts';
import { readyLine, startHelper } from './start-helper.ts';

export type GuardStart = Readonly<{
  docker: Docker;
  /** The name of the cluster. */
  name: string;
  labels: Readonly<Record<string, string>>;
  toolImage: string;
  packetFilter: PacketFilter;
  signal: AbortSignal;
}>;

const guardLabel = 'ballotproof.guard';
const stopSeconds = 20;

/**
 * Only answers come in, and nothing is routed on. TCP is judged by its flags, so that no fault of a connection is changed. The table `mangle`
 * comes before that of Docker and of firewalls, and accepts nothing for them. A guard that was killed leaves its rules, so each guard also removes
 * those of bridges that are gone. Each of `LINKS` is a bridge or a subnet.
 */
const script = `set -e
lift() {
  for tool in iptables ip6tables; do
    for link in $($tool-$FILTER-save -t mangle 2>/dev/null | sed -n 's/.*--comment "*ballotproof:\\([^ "]*\\).*/\\1/p' | sort -u); do
      case " $LINKS :$link" in *" $link "*) ;; *:br-*) ! grep -q "^ *$link:" /proc/net/dev || continue ;; *) continue ;; esac
      { echo '*mangle'; $tool-$FILTER-save -t mangle | sed -n "\\|ballotproof:$link[ \\"]|s/^-A/-D/p"; echo COMMIT; } |
        $tool-$FILTER-restore --wait --noflush 2>/dev/null || true
    done
  done
}
trap 'trap "" TERM INT; lift' EXIT
trap 'trap "" TERM INT; exit 0' TERM INT
lift
for link in $LINKS; do
  case $link in br-*) from="-i $link" away="! -o $link" ;; *) from="! -i lo -s $link" away= ;; esac
  own="$from -m comment --comment ballotproof:$link"
  for tool in iptables $(! grep -qs 0 /proc/sys/net/ipv6/conf/$link/disable_ipv6 || echo ip6tables); do
    $tool-$FILTER-restore --wait --noflush <<RULES
*mangle
-I FORWARD $own $away -j DROP
-I INPUT $own -j DROP
-I INPUT $own -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
-I INPUT $own -p tcp ! --tcp-flags SYN,ACK SYN -j ACCEPT
COMMIT
RULES
  done
done
echo ${readyLine}
sleep infinity & wait`;

/**
 * Guards the machine of the engine against the networks of a cluster, and also the container of this process, which may join them later. Call
 * it before a service starts. @throws OperatingError
 */
export async function guardNetworks(start: GuardStart): Promise<void> {
  const [networks, own] = await Promise.all([networksOfCluster(start.docker, start.name), ownContainer(start.docker)]);
  const bridges = networks.map(({ Id }) => `br-${Id.slice(0, 12)}`);
  const subnets = networks.flatMap(({ IPAM }) => IPAM?.Config?.flatMap(({ Subnet }) => Subnet ?? []) ?? []);
  const hasOwnNetwork = own !== null && own.HostConfig.NetworkMode !== 'host';
  await allOrFirstFailure([
    startGuard({ role: 'guard', network: 'host', links: bridges }, start),
    ...(hasOwnNetwork
      ? [startGuard({ role: 'guard-of-clients', network: `container:${own.Id}`, links: subnets }, start)]
      : []),
  ]);
}

/** Lets the containers of the cluster `name` send datagrams to a socket of this process. */
export async function admitDatagrams(docker: Docker, name: string, { host, port }: Address): Promise<void> {
  const rule = `-m comment --comment ballotproof:\${LINKS%% *} -p udp -d ${host} --dport ${port} -j ACCEPT`;
  for (const { Id } of await docker.listContainers({ filters: { label: [`${clusterLabel}=${name}`, guardLabel] } }))
    await runInContainer(docker.getContainer(Id), `iptables-$FILTER --wait -t mangle -I INPUT ${rule}`, {});
}

export function isGuard({ Labels }: Docker.ContainerInfo): boolean {
  return guardLabel in Labels;
}

/** Ends a guard so that it removes its rules. Call it when the other containers of its networks are gone. */
export async function stopGuard(docker: Docker, id: string): Promise<void> {
  await unlessRefused([304, 404, 409], () => docker.getContainer(id).stop({ t: stopSeconds }));
}

async function startGuard(
  { role, network, links }: Readonly<{ role: string; network: string; links: readonly string[] }>,
  { docker, name, labels, toolImage, packetFilter, signal }: GuardStart,
): Promise<void> {
  if (links.length === 0) return;
  try {
    const guard = await docker.createContainer({
      name: `${name}-${role}`,
      Image: toolImage,
      Labels: { ...labels, [guardLabel]: role },
      User: '0:0',
      Entrypoint: ['/bin/sh', '-c', script],
      Cmd: [],
      Env: [`FILTER=${packetFilter}`, `LINKS=${links.join(' ')}`],
      // An engine that remaps users permits the network of the machine only with its users.
      HostConfig: { ...filterRights, NetworkMode: network, ...(network === 'host' && { UsernsMode: 'host' }) },
    });
    await startHelper(guard, signal);
  } catch (error) {
    signal.throwIfAborted();
    const remedy = 'If the tests may reach other machines, write "reachesOutside: true" in the definition';
    const message = `the networks of the run cannot be closed, because no container can filter their packets. ${remedy}.`;
    throw new OperatingError('NETWORK_NOT_CLOSED', message, { cause: error });
  }
}
