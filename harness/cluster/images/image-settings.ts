import { constants } from 'node:os';

/**
 * A command whose success shows that a container is healthy. It runs `everyMs` after the start and after its last end, and makes the container
 * unhealthy with `retries` failures in a row. For `startMs`, until its first success, it runs after `startEveryMs`, and failures do not count.
 */
export type HealthCheck = Readonly<
  { command: readonly string[] } & Record<'everyMs' | 'timeoutMs' | 'retries' | 'startMs' | 'startEveryMs', number>
>;

/** How a container of an image starts. */
export type ImageSettings = Readonly<{
  entrypoint: readonly string[];
  command: readonly string[];
  variables: Readonly<Record<string, string>>;
  folder: string;
  user: string;
  volumes: readonly string[];
  /** The exposed TCP ports. */
  ports: readonly number[];
  stopSignal: string;
  health: HealthSettings;
}>;

/** As in an image, but in milliseconds. Zero or absent: the default of Docker. */
export type HealthSettings = Readonly<{
  test?: readonly string[] | undefined;
  intervalMs?: number | undefined;
  timeoutMs?: number | undefined;
  startMs?: number | undefined;
  /** The interval during `startMs`. */
  startIntervalMs?: number | undefined;
  retries?: number | undefined;
}>;

/** The configuration of an image: https://github.com/opencontainers/image-spec/blob/main/config.md */
export type ImageConfig = Readonly<{
  architecture?: string;
  os?: string;
  rootfs?: Readonly<{ diff_ids?: readonly string[] | null }>;
  config?: Readonly<{
    Entrypoint?: readonly string[] | null;
    Cmd?: readonly string[] | null;
    Env?: readonly string[] | null;
    WorkingDir?: string;
    User?: string;
    Volumes?: object | null;
    ExposedPorts?: object | null;
    StopSignal?: string;
    Healthcheck?: Readonly<
      { Test?: readonly string[] } & Partial<
        Record<'Interval' | 'Timeout' | 'StartPeriod' | 'StartInterval' | 'Retries', number>
      >
    > | null;
  }> | null;
}>;

const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const usualWaitMs = 30_000;
/** Since Docker 27. */
const usualStartIntervalMs = 5000;

export function imageSettings({ config }: ImageConfig): ImageSettings {
  const { Test, Interval = 0, Timeout = 0, StartPeriod = 0, StartInterval, Retries } = config?.Healthcheck ?? {};
  const exposed = Object.keys(config?.ExposedPorts ?? {}).filter((port) => !port.endsWith('/udp'));
  return {
    entrypoint: config?.Entrypoint ?? [],
    command: config?.Cmd ?? [],
    variables: { PATH: usualPath, ...variablesIn(config?.Env ?? []) },
    folder: config?.WorkingDir || '/',
    user: config?.User ?? '',
    volumes: Object.keys(config?.Volumes ?? {}),
    ports: exposed.map((port) => Number.parseInt(port, 10)),
    stopSignal: config?.StopSignal || 'SIGTERM',
    health: {
      test: Test,
      intervalMs: Interval / 1e6,
      timeoutMs: Timeout / 1e6,
      startMs: StartPeriod / 1e6,
      ...(StartInterval !== undefined && { startIntervalMs: StartInterval / 1e6 }),
      retries: Retries,
    },
  };
}

/** Of a list of `name=value`. */
function variablesIn(list: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(list.filter((text) => text.includes('=')).map((text) => text.split(/=(.*)/s, 2)));
}

/** Null: there is none. */
export function healthCheck({
  test = [],
  intervalMs,
  timeoutMs,
  startMs = 0,
  startIntervalMs,
  retries,
}: HealthSettings): HealthCheck | null {
  const [kind, ...words] = test;
  if (kind !== 'CMD' && kind !== 'CMD-SHELL') return null;
  return {
    command: kind === 'CMD' ? words : ['/bin/sh', '-c', words.join(' ')],
    everyMs: intervalMs || usualWaitMs,
    timeoutMs: timeoutMs || usualWaitMs,
    retries: retries || 3,
    startMs,
    startEveryMs: startIntervalMs || usualStartIntervalMs,
  };
}

/** The signal that an image or a service names as `SIGINT`, `INT` or `2`. Node cannot send real-time signals, so those become SIGTERM. */
export function stopSignalOf(text: string = 'SIGTERM'): NodeJS.Signals {
  const found = Object.entries(constants.signals).find(([name, number]) =>
    [name, name.slice(3), String(number)].includes(text.toUpperCase()),
  );
  return (found?.[0] ?? 'SIGTERM') as NodeJS.Signals;
}
