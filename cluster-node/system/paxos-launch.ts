import { jsonOrNull } from '#foundation';
import type { Command, NodePorts, NodeStart, System } from '#interfaces';

/** One start of a node. Port 0: the node chooses a port. */
export type PaxosStart = Omit<NodeStart, 'logFile'> & Readonly<{ host: string; ports: NodePorts }>;

/** The first line that a node prints on stdout, as JSON: the ports on which it listens. */
export type ListeningLine = Readonly<{ event: 'listening'; peerPort: number; clientPort: number; adminPort: number }>;

/** The files that a node writes in its directory. */
export const paxosRecords = { journal: 'data/journal', trace: 'trace.jsonl' } as const;
const anyPorts: NodePorts = { peer: 0, client: 0, admin: 0 };
const portsInContainer: NodePorts = { peer: 7100, client: 7200, admin: 7300 };

/** How nodes with this command run as processes and in containers. */
export function paxosLaunch(
  command: (start: PaxosStart) => Omit<Command, 'env'>,
): Pick<System, 'process' | 'container' | 'stopCodes' | 'isOneProcess' | 'records'> {
  return {
    stopCodes: [0],
    isOneProcess: true,
    records: paxosRecords,
    process: {
      // It dials only its peers, so no watch has to take time from it.
      reachesOutside: true,
      command: (start) => ({ ...command({ ...start, host: start.listen.host, ports: anyPorts }), env: {} }),
      portsIn,
    },
    container: {
      image: { installation: true },
      ports: portsInContainer,
      isConfined: true,
      // So the log survives a crash of the controller or the engine.
      writesLog: true,
      startsFirstAlone: false,
      environment: () => ({}),
      files: () => ({}),
      script: (_node, _occasion, start) => {
        const { file, args } = command({ ...start, host: '0.0.0.0', ports: portsInContainer });
        return ['/bin/sh', '-c', `exec "$0" "$@" >>${start.logFile} 2>&1`, file, ...args];
      },
      progressScript: () => null,
    },
  };
}

function portsIn(line: string): NodePorts | null {
  const { event, peerPort: peer, clientPort: client, adminPort: admin } = (jsonOrNull(line) ?? {}) as ListeningLine;
  return event === 'listening' && [peer, client, admin].every(Number.isInteger) ? { peer, client, admin } : null;
}
