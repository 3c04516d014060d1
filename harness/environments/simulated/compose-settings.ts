/** What the keys of a Compose service mean in a simulation. */
import { isObject } from '#foundation';
import { clientsSender } from '#nemesis';
import { type ComposeService, instancesOf, networksOf } from '../compose/compose-file.ts';
import { listedPorts } from '../compose/ports.ts';
import { type HealthSettings, type ImageSettings } from '../images/image-settings.ts';
import type { Service, StartCondition } from './service.ts';

const honoured = `image build command entrypoint environment env_file user working_dir hostname domainname container_name networks
  network_mode links extra_hosts ports expose volumes tmpfs configs secrets depends_on healthcheck restart stop_signal profiles deploy scale
  stdin_open tty post_start mem_limit`;
/** Notes for the engine, and rights. A program that needs a right makes a system call that is refused. */
const harmless = `annotations attach cap_add cgroup cgroup_parent develop extends group_add init labels label_file logging oom_kill_disable
  oom_score_adj platform privileged pull_policy runtime security_opt userns_mode`;
const noticeable = `blkio_config cap_drop cpu_count cpu_percent cpu_period cpu_quota cpu_shares cpus cpuset dns dns_opt dns_search mac_address
  mem_reservation mem_swappiness memswap_limit pids_limit read_only shm_size stop_grace_period storage_opt sysctls ulimits`;
const knownKeys = new Set(`${honoured} ${harmless} ${noticeable}`.split(/\s+/));
const unitsMs: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1, us: 0.001 };

type GivenHealth = Readonly<{
  test?: string | readonly string[];
  disable?: boolean;
  interval?: string;
  timeout?: string;
  start_period?: string;
  retries?: number | string;
}>;

/** Why a service cannot be simulated; null: it can. */
export function objectionTo(name: string, service: ComposeService): string | null {
  const unknown = Object.keys(service).find((key) => !knownKeys.has(key) && !key.startsWith('x-'));
  if (unknown !== undefined) return `the simulator has no "${unknown}"`;
  if (hooksOf(service).some((hook) => 'working_dir' in hook))
    return 'the simulator has no "working_dir" in "post_start"';
  if (name === clientsSender) return 'its name is that of the clients';
  const { network_mode: mode = 'bridge' } = service;
  if (mode !== 'bridge') return `the simulator has no "network_mode: ${mode}"`;
  if (instancesOf(service) > 1) return 'it has replicas';
  const fixed = Object.values(networksOf(service)).filter((network) => network?.ipv4_address !== undefined);
  return fixed.length > 1 ? 'it has several fixed addresses, and the simulator has one network' : null;
}

/** The settings of the image, with those that the service replaces. */
export function serviceSettings(service: ComposeService, image: ImageSettings): ImageSettings {
  const {
    entrypoint = null,
    command = null,
    environment = {},
    user,
    working_dir: folder,
    stop_signal: signal,
  } = service;
  return {
    ...image,
    entrypoint: entrypoint === null ? image.entrypoint : wordsOf(entrypoint),
    command: command === null ? (entrypoint === null ? image.command : []) : wordsOf(command),
    variables: withEnvironment(image.variables, environment),
    user: String((user as string | number | undefined) ?? image.user),
    folder: (folder as string | undefined) ?? image.folder,
    ports: [...new Set([...listedPorts(service), ...image.ports])],
    stopSignal: (signal as string | undefined) ?? image.stopSignal,
    health: healthSettings(service['healthcheck'] ?? {}, image.health),
  };
}

/** A variable without a value is removed. */
function withEnvironment(variables: ImageSettings['variables'], environment: unknown): ImageSettings['variables'] {
  const given: readonly (readonly unknown[])[] = Array.isArray(environment)
    ? environment.map((text) => String(text).split(/=(.*)/s, 2))
    : Object.entries(environment ?? {});
  const all: Readonly<Record<string, string | number | boolean | null>> = {
    ...variables,
    ...Object.fromEntries(given.map(([name, value = null]) => [name, value])),
  };
  return Object.fromEntries(
    Object.entries(all).flatMap(([name, value]) => (value === null ? [] : [[name, String(value)]])),
  );
}

/** The keys of a service that have no effect here, although its programs may notice that. */
export function ignoredKeys(service: ComposeService): readonly string[] {
  const keys = Object.keys(service).filter((key) => noticeable.split(/\s+/).includes(key) && service[key] !== false);
  const limitsCpus = JSON.stringify(service.deploy?.['resources'] ?? {}).includes('"cpus"');
  return limitsCpus ? [...keys, 'cpus'] : keys;
}

/** The commands of `post_start`. */
export function startHooks(service: ComposeService): Service['hooks'] {
  return hooksOf(service).map(({ command, environment }) => ({
    words: wordsOf(command),
    variables: withEnvironment({}, environment),
  }));
}

function hooksOf({ post_start: hooks }: ComposeService): readonly Readonly<Record<string, unknown>>[] {
  return Array.isArray(hooks) ? hooks : [];
}

/** `running`: the services that start. */
export function neededServices(
  { depends_on: needed = {}, links = [] }: ComposeService,
  running: readonly string[],
): Service['needs'] {
  const linked = (links as readonly string[]).map((link) => [link.replace(/:.*/, ''), 'service_started'] as const);
  const named = Object.entries(needed).map(
    ([name, { condition = 'service_started' }]) => [name, condition as StartCondition] as const,
  );
  return Object.fromEntries([...linked, ...named].filter(([name]) => running.includes(name)));
}

export function restartRule({ restart, deploy }: ComposeService): Service['restart'] {
  const policy = deploy?.['restart_policy'] as Readonly<{ condition?: string; max_attempts?: number }> | undefined;
  const [condition, times] =
    policy === undefined ? String(restart).split(':') : [policy.condition ?? 'any', policy.max_attempts];
  if (condition === 'on-failure') return { after: 'failure', times: Number(times) || null };
  return ['always', 'unless-stopped', 'any'].includes(String(condition)) ? { after: 'any', times: null } : null;
}

/** In bytes; undefined: it has none. Compose 1 leaves sizes such as `1.5g` as they are. */
export function memoryLimit({ mem_limit: own, deploy }: ComposeService): number | undefined {
  const limited = [deploy?.['resources'], 'limits', 'memory'].reduce((part, key) =>
    isObject(part) ? part[String(key)] : undefined,
  );
  const [, count, unit = ''] = /^([\d.]+) ?([kmgt]?)i?b?$/.exec(String(limited ?? own).toLowerCase()) ?? [];
  return Math.round(Number(count) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit)) || undefined;
}

function healthSettings(
  { test, disable, interval, timeout, start_period, retries }: GivenHealth,
  image: HealthSettings,
): HealthSettings {
  const msOf = (text = ''): number =>
    [...text.matchAll(/([\d.]+)([a-z]+)/g)].reduce(
      (sum, [, count, unit = '']) => sum + Number(count) * (unitsMs[unit] ?? 0),
      0,
    );
  return {
    test: disable === true ? [] : typeof test === 'string' ? ['CMD-SHELL', test] : (test ?? image.test),
    intervalMs: msOf(interval) || image.intervalMs,
    timeoutMs: msOf(timeout) || image.timeoutMs,
    startMs: msOf(start_period) || image.startMs,
    retries: Number(retries) || image.retries,
  };
}

/** Compose 1 leaves a command as one text. It is split as by a shell, but nothing is expanded. */
function wordsOf(command: unknown): readonly string[] {
  if (Array.isArray(command)) return command.map(String);
  const part = /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)/gs;
  return Array.from(String(command).matchAll(/(?:'[^']*'|"(?:[^"\\]|\\.)*"|\\.|\S)+/gs), ([word]) =>
    word.replaceAll(
      part,
      (_, single?: string, double?: string, escaped?: string) =>
        single ?? double?.replaceAll(/\\(["\\])/g, '$1') ?? escaped ?? '',
    ),
  );
}
