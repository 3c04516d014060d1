import { advertisedAddress, listeningPort, requireProgram, type Settings } from '#definitions';
import { scriptQuoted } from '#foundation';
import type { LocalNode } from '#interfaces';

/** The shell command that runs a member as a local process. */
export function etcdProcess(at: LocalNode, { 'snapshot-count': snapshots, 'cluster-state': state }: Settings): string {
  const clients = `http://${at.address}:${at.port}`;
  const peerUrl = (node: string): string => `http://${advertisedAddress(at, 'peer', node)}`;
  const command = [
    `exec etcd --name ${at.name} --data-dir ${scriptQuoted(`${at.data}/etcd`)}`,
    `--listen-peer-urls http://${at.address}:${listeningPort(at, 'peer')} --listen-client-urls ${clients}`,
    `--advertise-client-urls ${clients} --initial-advertise-peer-urls ${peerUrl(at.name)}`,
    `--initial-cluster ${at.all.map((node) => `${node}=${peerUrl(node)}`).join(',')}`,
    ...(snapshots === undefined ? [] : [`--snapshot-count ${snapshots}`]),
    ...(state === undefined ? [] : [`--initial-cluster-state ${state}`]),
  ];
  return [requireProgram('etcd', 'the Debian package etcd-server'), command.join(' ')].join('\n');
}
