import { UsageError } from '#foundation';
import { defaultRoute } from '../docker/closed-network.ts';
import { addressText, type HostRange, hostRange } from '../docker/subnet.ts';
import { type AddressPool, type ComposeFile, instancesOf, networksOf } from './compose-file.ts';

/** The addresses in one network of a project. */
export type ProjectAddresses = Readonly<{
  /** By service. A service with replicas has none. */
  fixed: Readonly<Record<string, string>>;
  /** The pool of the file, with a range for replicas if they need one. */
  pool: AddressPool;
  /** Only in a closed network. */
  nameServer?: string;
}>;

/** The engine gives the addresses before this one to the gateway and to replicas. */
const firstHost = 10;

/**
 * Gives each service in the network `key` an address that stays the same when its container starts again. Addresses from the file are
 * kept, and no other container can take them first.
 * @throws UsageError when the pool is too small
 */
export function projectAddresses(
  { services }: ComposeFile,
  { key, pool, path }: Readonly<{ key: string; pool: AddressPool; path: string }>,
): ProjectAddresses {
  const members = Object.entries(services)
    .filter(([, service]) => key in networksOf(service))
    .map(([name, service]) => ({ name, count: instancesOf(service), given: networksOf(service)[key]?.ipv4_address }));
  const subnet = hostRange(pool.subnet);
  const givens = members.flatMap(({ given }) => given ?? []);
  const taken = new Set([...Object.values(pool.aux_addresses ?? {}), ...givens].map(numberOf));
  const gateway = pool.gateway ?? addressText(freeAddresses(subnet, taken, 0).next().value ?? subnet.first);
  taken.add(numberOf(gateway));
  const replicas = members.reduce((sum, { count }) => sum + (count > 1 ? count : 0), 0);
  const free = freeAddresses(hostRange(pool.ip_range ?? pool.subnet), taken, firstHost - 1 + replicas);
  const fixed: Record<string, string> = {};
  for (const { name, given } of members.filter(({ count }) => count === 1)) {
    const address = given === undefined ? free.next().value : numberOf(given);
    if (address === undefined) throw new UsageError(`${path}: the network ${key} has no address left for ${name}.`);
    taken.add(address);
    fixed[name] = given ?? addressText(address);
  }
  const range = replicas === 0 ? undefined : (pool.ip_range ?? freeBlock(subnet, taken, replicas));
  return { fixed, pool: { ...pool, gateway, ...(range !== undefined && { ip_range: range }) } };
}

/** The same for a closed network, where this machine gets an address that the file does not name. @throws UsageError */
export function closedAddresses(file: ComposeFile, place: Parameters<typeof projectAddresses>[1]): ProjectAddresses {
  const member = { networks: [place.key] };
  const [ofNames, ofClients] = ['the name server of the run', 'the clients of the run'] as const;
  const { fixed: all, pool } = projectAddresses(
    { services: { ...file.services, [ofNames]: member, [ofClients]: member } },
    place,
  );
  const { [ofNames]: nameServer = '', [ofClients]: gateway = '', ...fixed } = all;
  const reserved = { ...pool.aux_addresses, [defaultRoute]: pool.gateway ?? '' };
  return { fixed, nameServer, pool: { ...pool, gateway, aux_addresses: reserved } };
}

/** The addresses that are not taken, in order, but the first `spared` ones of the range come last. */
function* freeAddresses(
  { first, last }: HostRange,
  taken: ReadonlySet<number>,
  spared: number,
): Generator<number, undefined> {
  const start = Math.min(last, first + spared);
  for (let address = start; address <= last; address += 1) if (!taken.has(address)) yield address;
  for (let address = start - 1; address >= first; address -= 1) if (!taken.has(address)) yield address;
}

/** The first range with room for `count` containers and without a taken address. */
function freeBlock({ first, last }: HostRange, taken: ReadonlySet<number>, count: number): string | undefined {
  const bits = Math.ceil(Math.log2(count + 2));
  const size = 2 ** bits;
  for (let start = first - 1; start + size <= last + 2; start += size) {
    if (![...taken].some((address) => address >= start && address < start + size))
      return `${addressText(start)}/${32 - bits}`;
  }
  return undefined;
}

function numberOf(address: string): number {
  return address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);
}
