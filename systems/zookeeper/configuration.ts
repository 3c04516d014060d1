import type { Settings } from '#definitions';

export const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';

/** The lines of a server's file that do not depend on where it runs. */
export const commonLines: readonly string[] = [
  'tickTime=500',
  'initLimit=20',
  'syncLimit=4',
  'maxSessionTimeout=600000',
  'admin.enableServer=false',
];

/** The lines that let any client send `reconfig`, down to a single server. */
export function reconfigLines({ reconfig }: Settings): readonly string[] {
  return reconfig === 'yes' ? ['reconfigEnabled=true', 'standaloneEnabled=false', 'skipACL=yes'] : [];
}

/** With `reconfig`, a server rewrites its file and keeps its members there. So this shell line gives it the file only at its first start. */
export function keptFile(source: string, kept: string): string {
  return `[ -s ${kept} ] || { cp ${source} ${kept} && sync ${kept}; }`;
}

/** With these, a server starts from its log if it has no readable snapshot. The factor should let others catch up from a log of any length, but 3.8.0 rejects one above 1. */
const fromLogLines = ['snapshot.trust.empty=true', 'snapshotSizeFactor=100000'];

/** The lines about snapshots. Each snapshot begins a new log, which would get 64 MB even if snapshots are frequent. */
export function snapshotLines({ 'snapshot-count': count = '', recovery }: Settings): readonly string[] {
  return [
    ...(count === '' ? [] : [`snapCount=${count}`, 'preAllocSize=64']),
    ...(recovery === 'log' ? fromLogLines : []),
  ];
}

/** Linux writes a snapshot within half a minute, but a simulated disk never does so by itself. These shell lines make up for that at each start. */
export function syncLines({ recovery }: Settings, dataDirectory: string): readonly string[] {
  return recovery === 'log' ? [`sync ${dataDirectory}/version-2/snapshot.* 2>/dev/null`] : [];
}
