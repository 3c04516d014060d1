/** What becomes of each key of a Compose service in a simulation: it is honoured, harmless, ignored with a warning, or refused. */
import { imageArchitecture, kernelArchitecture } from '#foundation';
import { clientsSender } from '#nemesis';
import { isSimulatedSysctl, simulatedSysctls } from '#simulator';
import { type ComposeService, instancesOf, networksOf } from '../compose/compose-file.ts';
import { otherKeys, quietKeys } from '../compose/ignored-keys.ts';
import { mountOf } from '../compose/mounts.ts';
import { isOfMachine } from '../compose/state-volumes.ts';
import { sysctlsOf } from './compose-settings.ts';

const honoured = `image build command entrypoint environment env_file extends user working_dir hostname domainname container_name links
  extra_hosts ports expose tmpfs restart init stop_signal stop_grace_period profiles scale stdin_open tty mem_limit network_mode=bridge
  networks.*.aliases networks.*.ipv4_address depends_on.*.condition depends_on.*.required
  volumes.type volumes.source volumes.target volumes.read_only volumes.volume.nocopy
  configs.source configs.target configs.mode secrets.source secrets.target secrets.mode
  healthcheck.test healthcheck.disable healthcheck.interval healthcheck.timeout healthcheck.retries healthcheck.start_period
  healthcheck.start_interval post_start.command post_start.environment post_start.user post_start.working_dir
  deploy.replicas deploy.restart_policy deploy.resources.limits.memory sysctls`;

/** These cannot matter. */
const harmless = [
  // Notes for Compose and the engine.
  `annotations attach cgroup cgroup_parent develop labels label_file logging oom_kill_disable oom_score_adj pull_policy
    pull_refresh_after runtime depends_on.*.restart networks.*.priority networks.*.gw_priority
    volumes.consistency volumes.bind volumes.volume.labels`,
  // Rights. No file lacks a permission, and a program that needs another right makes a system call that is refused.
  `cap_add device_cgroup_rules group_add privileged security_opt userns_mode post_start.privileged volumes.tmpfs.mode
    configs.uid configs.gid secrets.uid secrets.gid`,
  // Only for Swarm or Windows.
  `deploy.mode deploy.labels deploy.endpoint_mode deploy.placement deploy.update_config deploy.rollback_config credential_spec isolation`,
  // The simulator does just that.
  `platform=linux/${imageArchitecture(process.arch)} platform=linux/${kernelArchitecture(process.arch)} platform=linux
    ${process.arch === 'arm64' ? 'platform=linux/arm64/v8' : ''} ipc=private ipc=shareable`,
].join(' ');

/** Programs may notice that these have no effect. So they get a warning, like each part of a key that is not listed above. */
const noticeable = `blkio_config cap_drop cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset
  dns dns_opt dns_search external_links mac_address mem_reservation mem_swappiness memswap_limit pids_limit pre_stop read_only shm_size
  storage_opt ulimits uts`;

/** For the keys that are refused. Any other one has to be removed. */
const remedies: Readonly<Record<string, string>> = {
  network_mode: 'Remove it, and let the services reach each other by name',
  pre_start: 'Make each step a service, and wait for it with "condition: service_completed_successfully"',
  volumes_from: 'List the volumes by name in both services',
};

const quiet = quietKeys(`${honoured} ${harmless}`);
const known = new Set([...quiet, ...quietKeys(noticeable)].map((key) => key.replace(/[.=].*/, '')));

/** Why a service cannot be simulated, and what to do; null: it can. */
export function objectionTo(name: string, service: ComposeService): string | null {
  const lacks = (key: string, text = key): string => `the simulator has no "${text}". ${remedies[key] ?? 'Remove it'}`;
  const unknown = otherKeys(service, quiet).find((key) => !known.has(key.replace(/\..*/, '')));
  if (unknown !== undefined) return lacks(unknown);
  if (name === clientsSender) return 'its name is that of the clients. Rename it';
  const { network_mode: mode = 'bridge', ipc } = service;
  if (mode !== 'bridge' && mode !== 'none') return lacks('network_mode', `network_mode: ${mode}`);
  if (typeof ipc === 'string' && ipc.includes(':')) return lacks('ipc', `ipc: ${ipc}`);
  if (instancesOf(service) > 1) return 'it has replicas. Write one service for each';
  for (const [setting, value] of Object.entries(sysctlsOf(service))) {
    if (!isSimulatedSysctl(setting)) continue;
    const { min, max } = simulatedSysctls[setting];
    if (!/^\d+$/.test(value) || Number(value) < min || Number(value) > max)
      return `its sysctl ${setting} is ${JSON.stringify(value)}. Give it a whole number from ${min} to ${max}`;
  }
  const fixed = Object.values(networksOf(service)).filter((network) => network?.ipv4_address !== undefined);
  return fixed.length > 1
    ? 'it has several fixed addresses, and the simulator has one network. Keep one of them'
    : null;
}

/** The keys of a service that have no effect here, although its programs may notice that. */
export function ignoredKeys(service: ComposeService): readonly string[] {
  const { tmpfs, volumes = [] } = service;
  const ofKernel = volumes.map(mountOf).filter((mount) => isOfMachine(mount) && !mount.target.startsWith('/etc/'));
  return [
    ...otherKeys(service, quiet).map((key) => key.replace('.*', '')),
    ...Object.keys(sysctlsOf(service)).flatMap((name) => (isSimulatedSysctl(name) ? [] : `sysctls.${name}`)),
    ...(JSON.stringify(tmpfs ?? '').includes('size=') ? ['tmpfs.size'] : []),
    ...ofKernel.map(({ target }) => `the mount ${target}`),
  ];
}
