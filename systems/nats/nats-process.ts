import { advertisedAddress, listeningPort, requireProgram, type Settings, writeLines } from '#definitions';
import { scriptQuoted } from '#foundation';
import type { LocalNode } from '#interfaces';

/** The shell command that runs a server as a local process. */
export function natsProcess(at: LocalNode, settings: Settings): string {
  const routes = at.all.map((node) => `nats://${advertisedAddress(at, 'route', node)}`);
  const addresses = `listen: "${at.address}:${listeningPort(at, 'route')}", advertise: "${advertisedAddress(at, 'route')}"`;
  return [
    'PATH=$PATH:/usr/sbin', // where Debian has it, and ordinary users do not look
    requireProgram('nats-server', 'the Debian package nats-server'),
    `cd ${scriptQuoted(at.data)} || exit`,
    writeLines('nats.conf', [
      `server_name: ${at.name}`,
      `listen: "${at.address}:${at.port}"`,
      jetStreamLine('"."', settings),
      `cluster { name: c, ${addresses}, routes: [${routes.join(', ')}] }`,
    ]),
    'exec nats-server -c nats.conf',
  ].join('\n');
}

/** The line of a server's file that keeps messages in `directory`. */
export function jetStreamLine(directory: string, { sync }: Settings): string {
  return `jetstream { store_dir: ${directory}${sync === 'always' ? ', sync_interval: always' : ''} }`;
}
