import type Docker from 'dockerode';

/** The minimal privileges that a container needs to change the packet filter of its own network. */
export const filterRights: Docker.HostConfig = {
  CapDrop: ['ALL'],
  CapAdd: ['NET_ADMIN', 'NET_RAW'], // legacy iptables talks to the kernel through a raw socket
  SecurityOpt: ['no-new-privileges'],
  ReadonlyRootfs: true,
  Tmpfs: { '/run': '' }, // iptables keeps its lock there
  LogConfig: { Type: 'json-file', Config: { 'max-size': '1m' } },
};
