/**
 * Which findings an ignored setting could explain. A setting is listed only if a service can fail here for the lack of it. Limits such as `cpus`,
 * `pids_limit`, `shm_size`, `cap_drop` or the sizes of buffers are not, and neither is `ulimits.nofile`, because programs get enough of each.
 */

import { isObject } from '#foundation';
import type { IgnoredSetting } from '#harness/stored';
import type { ComposeFile, ComposeService } from '../compose/compose-file.ts';
import { mountOf } from '../compose/mounts.ts';
import { ignoredKeys } from './compose-keys.ts';

const effects: readonly (readonly [keys: RegExp, Omit<IgnoredSetting, 'node' | 'key'>])[] = [
  // The hook may save data, or hand over to another node.
  [/^pre_stop$/, { explains: 'anything', after: 'clean-stop' }],
  // The shared memory of the machine outlasts a container.
  [/^(?:ipc|the mount \/dev\/shm\b.*)$/, { explains: 'anything', after: 'restart-with-power-on' }],
  // Checks run only during the start here, so one that kills a stuck service never does.
  [/^healthcheck$/, { explains: 'outage' }],
  // These change how soon Linux gives up on a silent peer.
  [
    /^sysctls\.net\.(?:ipv4\.(?:tcp_(?:rto_|syn_linear|thin_linear)|neigh\.)|netfilter\.nf_conntrack_tcp_timeout)/,
    { explains: 'outage', after: 'lost-packets' },
  ],
  // These could make a name known. With the first, it may be that of another service.
  [/^dns_search$/, { explains: 'outage', need: 'unknown-name' }],
  [/^(?:dns|dns_opt|external_links)$/, { explains: 'own-failure', need: 'unknown-name' }],
  // The hardware address follows the IP address here, and only the present address can be bound.
  [/^(?:(?:networks\.)?mac_address|sysctls\.net\.ipv4\.ip_nonlocal_bind)$/, { explains: 'own-failure', after: 'move' }],
  // A start may stumble over a file that could not have been written, or would be gone.
  [/^read_only$/, { explains: 'own-failure', after: 'restart', need: 'writable-image' }],
  [/^driver_opts$/, { explains: 'own-failure', after: 'restart' }],
  [/^(?:cap_add|privileged|security_opt)$/, { explains: 'own-failure', need: 'privilege' }],
  [/^(?:ulimits\.stack|sysctls\.(?:kernel\.msg|fs\.mqueue\.).*)$/, { explains: 'own-failure' }],
];

/** The settings of a service that have no effect here and could explain a finding. `check`: its health check, which may be that of its image. */
export function ignoredSettings(file: ComposeFile, node: string, check: readonly string[]): readonly IgnoredSetting[] {
  const service = file.services[node] ?? {};
  const keys = [
    ...ignoredKeys(service),
    ...['cap_add', 'privileged', 'security_opt'].filter((key) => Boolean(service[key])),
    ...Object.keys(service['ulimits'] ?? {}).map((name) => `ulimits.${name}`),
    ...(/\b(?:p?kill|killall5?)\b(?! +(?:-|-s +)0\b)/.test(check.join(' ')) ? ['healthcheck'] : []),
    ...(hasVolumeInMemory(service, file) ? ['driver_opts'] : []),
  ];
  return keys.flatMap((key) =>
    effects.flatMap(([pattern, effect]) => (pattern.test(key) ? { node, key, ...effect } : [])),
  );
}

function hasVolumeInMemory({ volumes = [] }: ComposeService, file: ComposeFile): boolean {
  return volumes.map(mountOf).some(({ source = '' }) => {
    const volume: unknown = file.volumes?.[source];
    return isObject(volume) && isObject(volume['driver_opts']) && volume['driver_opts']['type'] === 'tmpfs';
  });
}
