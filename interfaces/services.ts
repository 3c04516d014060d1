import type { Exit } from './cluster.ts';

/** A service of a simulated Compose file, whether or not it is a node. */
export interface RunningService {
  readonly name: string;
  /** Its directory in the run. It sees the same path. */
  readonly directory: string;
  /** How it has ended without a restart by its policy; null: it runs, will start again, or has never started. */
  readonly end: Exit | null;
  /** How it has ended by itself, oldest first. Its policy may have restarted it. */
  readonly exits: readonly Exit[];
  /** `start` counts its starts. Null: it is down. */
  life(): Readonly<{ start: number; isPaused: boolean }> | null;
  /** The path at which the controller finds one of its files. */
  pathOf(path: string): string;
  /** The last lines of its log. */
  logTail(): Promise<string>;
  /** Runs a program with the variables, the user and the folder of the service. `exit` null: `stop` has killed it. */
  execute(
    words: readonly string[],
    variables: Readonly<Record<string, string>>,
    stop: AbortSignal,
  ): Promise<Readonly<{ exit: Exit | null; output: string }>>;
}

/** For a Compose file whose services bring their own clients. */
export interface ServiceHooks {
  /** Called before the first start of each service. The result replaces variables of the service. */
  prepare(directory: string): Readonly<Record<string, string>>;
  /** Replaces the wait for the nodes. Returns the services that `partition:clients` cuts off. @throws UsageError */
  settle(services: readonly RunningService[], signal: AbortSignal): Promise<readonly string[]>;
}

/** The services with which one has had connections. A connection is listed by at least one of its two ends. */
export type Contacts = Readonly<{ callers: readonly string[]; callees: readonly string[] }>;

/** `end` is as in `RunningService`. `ports`: those on which it listens for other hosts. */
export type ServiceState = Readonly<{ address: string; ports: readonly number[]; restarts: number; end: Exit | null }>;

/** A service of a Compose file during a look, in any environment. */
export interface WatchedService {
  readonly name: string;
  state(): Promise<ServiceState>;
  contacts(): Promise<Contacts>;
  /** Whether it has a `VOLUME` of its image, which no Compose file shows. */
  imageHasVolume(): Promise<boolean>;
  /** The packets that it has got, by their senders. The count begins with the first call at the latest. */
  received(): Promise<ReadonlyMap<string, number>>;
  logTail(): Promise<string>;
}

/** A start without nodes, which only watches some services of a Compose file. */
export type Look = Readonly<{
  services: readonly string[];
  watch(services: readonly WatchedService[], signal: AbortSignal): Promise<void>;
}>;
