import { advertisedAddress, listeningPort, requireProgram, type Settings, writeLines } from '#definitions';
import { scriptQuoted } from '#foundation';
import type { LocalNode } from '#interfaces';
import { sentinelLines, serverLines } from './sentinel.ts';

const sources = {
  redis: 'the Debian package redis-server',
  valkey: 'the package valkey-server of conda-forge or Debian 13',
} as const;

/** The shell command that runs a server and its sentinel as local processes. It ends when the server ends, with its status. */
export function redisProcess(family: keyof typeof sources, at: LocalNode, settings: Settings): string {
  const program = `${family}-server`;
  const first = advertisedAddress(at, 'server', at.all[0]).replace(':', ' ');
  const announced = (portName: string, prefix: string): readonly string[] => {
    const [host, port] = advertisedAddress(at, portName).split(':');
    return [`${prefix}announce-ip ${host}`, `${prefix}announce-port ${port}`];
  };
  // A title would overwrite the variables by which the processes of a node are found.
  const common = [`bind ${at.address}`, 'set-proc-title no'];
  const files = {
    'redis.conf': [...common, ...announced('server', 'replica-'), ...serverLines(at, settings, first)],
    'sentinel.conf': [...common, ...announced('sentinel', 'sentinel '), ...sentinelLines(at, settings, first)],
  };
  return [
    requireProgram(program, sources[family]),
    `cd ${scriptQuoted(at.data)} || exit`,
    // Both rewrite their file when the primary changes. The port of this start overrides the one in it.
    ...Object.entries(files).map(([file, lines]) => `[ -s ${file} ] || ${writeLines(file, lines)}`),
    // SIGTERM reaches all three processes, and the shell has to outlive the others.
    'trap : TERM',
    `${program} ./sentinel.conf --sentinel --port ${listeningPort(at, 'sentinel')} &`,
    `${program} ./redis.conf --port ${listeningPort(at, 'server')}`,
    'status=$?',
    'kill -KILL $! 2>/dev/null',
    'wait',
    'exit $status',
  ].join('\n');
}
