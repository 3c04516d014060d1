import { readdirSync, readlinkSync } from 'node:fs';
import { orElse } from '#foundation';
import { AF_INET, AF_INET6 } from '#simulator/tracer/constants';
import type { Host } from '../machine/host.ts';
import { type Address, IPV6, ipBytes } from './addresses.ts';

const heading = '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n';

/**
 * The text of `/proc/net/NAME` for `tcp`, `udp`, `tcp6` and `udp6`, from which scripts learn whether a server listens. The inode numbers are
 * the real ones, because `ss` and `lsof` look for them in the links of `/proc/PID/fd`.
 */
export function socketTable(host: Host, name: string): string {
  const family = name.endsWith('6') ? AF_INET6 : AF_INET;
  const hex = (number: number, digits: number): string => number.toString(16).toUpperCase().padStart(digits, '0');
  const text = ({ ip, port }: Address): string =>
    `${ipBytes(ip, family).swap32().toString('hex').toUpperCase()}:${hex(port, 4)}`;
  const nobody = { ip: family === AF_INET6 ? IPV6.ANY : 0, port: 0 };
  const rows = [...ownersOf(host)].flatMap(([inode, user]) => {
    const socket = host.world.network.socketWith(inode);
    if (socket?.family !== family || (socket.inbox !== null) !== name.startsWith('udp') || socket.address.port === 0)
      return [];
    const peer = socket.end?.peer.address ?? socket.peer ?? nobody;
    const queues = '00000000:00000000 00:00000000 00000000';
    return `${text(socket.address)} ${text(peer)} ${hex(socket.state, 2)} ${queues} ${user} 0 ${inode} 1 0000000000000000 100 0 0 10 0`;
  });
  return heading + rows.map((row, place) => `${String(place).padStart(4)}: ${row}\n`).join('');
}

/** The user of each open socket, by inode. */
function ownersOf({ processes }: Host): ReadonlyMap<number, number> {
  return new Map(
    [...processes.values()].flatMap(({ pid, user }) =>
      orElse(() => readdirSync(`/proc/${pid}/fd`), []).flatMap((descriptor) => {
        const inode = /^socket:\[(\d+)/.exec(orElse(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`), ''))?.[1];
        return inode === undefined ? [] : [[Number(inode), user.user[1]] as const];
      }),
    ),
  );
}
