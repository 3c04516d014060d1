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

/** The lines for frequent snapshots. Each snapshot begins a new log, which would otherwise get 64 MB. */
export function snapshotLines({ 'snapshot-count': count = '' }: Settings): readonly string[] {
  return count === '' ? [] : [`snapCount=${count}`, 'preAllocSize=64'];
}
