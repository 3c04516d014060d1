import { hash } from 'node:crypto';
import { invariant, OperatingError } from '#foundation';
import { exitText } from '#harness/stored';
import type { Command, Contacts, Exit, LogMark, RunningService, ServiceState, WatchedService } from '#interfaces';
import { ask, nodePlaces, type RunAs } from '#simulator';
import { isWithin } from '../compose/mounts.ts';
import type { ContainerFiles, Recreation } from '../injectors/faulty-node.ts';
import { logTail } from '../log-file.ts';
import type { SideService } from '../side-crashes.ts';
import type { ControllerEvents } from './controller-events.ts';
import type { CommandSettings, Service, ServiceImage } from './service.ts';

/** What a definition adds to a service. */
export type Additions = Readonly<{
  image: ServiceImage;
  files: Readonly<Record<string, string>>;
  variables: Readonly<Record<string, string>>;
}>;

/** As in Docker: the pause before a restart doubles, until the container has run for a while. */
const restartMs = { first: 100, last: 60_000, calm: 10_000 } as const;

/** One container in a simulation: its root, its starts, and its restarts by policy. */
export class SupervisedContainer implements RunningService, WatchedService, SideService {
  readonly name: string;
  readonly directory: string;
  /** A new container may have another host name and other mounts. */
  service: Service;
  /** That of `service`, until it moves. */
  address: string;
  /** The end of its latest start; null: it has never started. */
  exited: Promise<Exit> | null = null;
  /** How it has ended for good; null: it runs, will start again, or has never started. */
  end: Exit | null = null;
  readonly exits: Exit[] = [];
  /** Only a side service has them here. */
  readonly logStamps: LogMark[] = [];
  restarts = 0;
  /** Told of each start, with its end. */
  onStart: ((exited: Promise<Exit>) => void) | null = null;
  readonly #events: ControllerEvents;
  #additions: Additions;
  #installed = '';
  #isHeld = false;
  #hasPolicy = true;
  #pauseMs: number = restartMs.first;
  #timer: NodeJS.Timeout | undefined;
  #onExit: Parameters<SideService['watchExits']>[0] | null = null;

  constructor(service: Service, events: ControllerEvents) {
    this.name = service.name;
    this.directory = nodePlaces(service.name).directory;
    this.service = service;
    this.address = service.address;
    this.#events = events;
    this.#additions = { image: service.image, files: {}, variables: {} };
    // The driver of a node takes this over.
    events.crashWatchers.set(service.name, (exit) => this.#noteExit(exit));
  }

  get image(): ServiceImage {
    return this.#additions.image;
  }

  async imageHasVolume(): Promise<boolean> {
    const { mounts } = this.service;
    return this.image.settings.volumes.some((path) => mounts.every(({ target }) => !isWithin(path, target)));
  }

  /** Gives the stopped container a new root, unless the present one fits. Its disk stays. */
  install(additions: Additions = this.#additions, { isNew }: Readonly<{ isNew: boolean }> = { isNew: false }): void {
    const { name, hostname, mounts, files, modes, keepsInput, hasInit, losesNames } = this.service;
    const { id, settings } = additions.image;
    const container = {
      image: id,
      hostname,
      user: settings.user,
      folder: settings.folder,
      mounts,
      keepsInput,
      ...(hasInit !== undefined && { hasInit }),
      ...(losesNames !== undefined && { losesNames }),
      ...(modes !== undefined && { modes }),
      files: { ...files, ...additions.files },
    };
    if (isNew || JSON.stringify(container) !== this.#installed) ask('install', name, container);
    [this.#additions, this.#installed] = [additions, JSON.stringify(container)];
  }

  /** Replaces the stopped container, as Compose does. Unless its file has `hostname`, the new id is its host name. */
  recreate(): Recreation {
    const { name, hostname: old, mounts, files, renewal } = this.service;
    invariant(renewal !== undefined, 'a run with new containers has prepared them', { name });
    const before = this.#files(renewal.lost);
    const id = hash('sha256', before.id).slice(0, 12);
    const hostname = renewal.keepsHostname ? old : id;
    this.service = {
      ...this.service,
      hostname,
      files: { ...files, '/etc/hostname': `${hostname}\n` },
      mounts: mounts.map((mount, place) =>
        renewal.lost.includes(mount.target) ? { ...mount, name: `${id}-${place}` } : mount,
      ),
    };
    this.install(this.#additions, { isNew: true });
    if (hostname !== old) ask('rename', name, hostname);
    return { before, after: this.#files(renewal.lost) };
  }

  /** `words` null: the command of the image. */
  start(words: readonly string[] | null): Promise<Exit> {
    const { name } = this.service;
    const { entrypoint, command } = this.image.settings;
    const startedMs = performance.now();
    clearTimeout(this.#timer);
    [this.#isHeld, this.end] = [false, null];
    const exited = this.#events.exitOf(name);
    this.exited = exited;
    ask('start', name, this.#command(words ?? [...entrypoint, ...command]));
    this.onStart?.(exited);
    void exited.then((exit) => {
      if (this.exited !== exited) return;
      this.#noteExit(exit);
      if (!this.#restartsAfter(exit)) return void (this.end = exit);
      this.#pauseMs =
        performance.now() - startedMs > restartMs.calm || this.restarts === 0
          ? restartMs.first
          : Math.min(2 * this.#pauseMs, restartMs.last);
      this.restarts += 1;
      this.#timer = setTimeout(() => void this.start(words), this.#pauseMs);
    });
    return exited;
  }

  watchExits(onExit: Parameters<SideService['watchExits']>[0]): void {
    this.#onExit = onExit;
  }

  /** Somebody is about to end it, so it does not start again by itself. */
  hold(): void {
    this.#isHeld = true;
    clearTimeout(this.#timer);
  }

  /** From now on somebody else restarts it. */
  dropPolicy(): void {
    this.#hasPolicy = false;
    clearTimeout(this.#timer);
  }

  /** Runs a command in its root, and returns the output. @throws OperatingError unless it ends with status 0 in time */
  async run(
    words: readonly string[],
    timeoutMs: number,
    what: string,
    { variables, ...as }: CommandSettings = { variables: {} },
  ): Promise<string> {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), timeoutMs);
    const { exit, output } = await this.execute(words, variables, late.signal, as);
    clearTimeout(timer);
    if (exit !== null && 'code' in exit && exit.code === 0) return output;
    const how = exit === null ? `did not end within ${timeoutMs / 1000} s` : exitText(exit);
    throw new OperatingError('SCRIPT_FAILED', `${what} ${how}: ${output.trim()}`);
  }

  execute(
    words: readonly string[],
    variables: Readonly<Record<string, string>>,
    stop: AbortSignal,
    as: RunAs = {},
  ): ReturnType<RunningService['execute']> {
    const command = this.#command(words);
    return this.#events.execute(this.name, { ...command, ...as, env: { ...command.env, ...variables } }, stop);
  }

  life(): ReturnType<RunningService['life']> {
    return ask('life', this.name);
  }

  async state(): Promise<ServiceState> {
    const { address, restarts, end } = this;
    return { address, restarts, end, ports: ask('openPorts', this.name) };
  }

  async received(): Promise<ReadonlyMap<string, number>> {
    return new Map(ask('received', this.name));
  }

  async contacts(): Promise<Contacts> {
    return ask('contacts', this.name);
  }

  pathOf(path: string): string {
    return ask('pathOf', this.name, path);
  }

  get files(): SideService['files'] {
    return nodePlaces(this.name);
  }

  async saveLog(): Promise<void> {
    for (const mark of ask('saveTimedLog', this.name)) this.logStamps.push(mark);
  }

  logTail(): Promise<string> {
    ask('saveLog', this.name);
    return logTail(this.files.log, 5).catch(() => '');
  }

  #files(lost: readonly string[]): ContainerFiles {
    const kept = this.service.mounts.filter(
      (mount) => mount.kind !== 'memory' && mount.isReadOnly !== true && !lost.includes(mount.target),
    );
    return {
      id: this.pathOf('/'),
      volumes: Object.fromEntries(kept.map(({ target }) => [target, this.pathOf(target)])),
    };
  }

  #noteExit(exit: Exit): void {
    if (this.#isHeld) return;
    this.exits.push(exit);
    this.#onExit?.(exit, this.#restartsAfter(exit));
  }

  #restartsAfter(exit: Exit): boolean {
    const { restart } = this.service;
    if (restart === null || !this.#hasPolicy || this.#isHeld || this.restarts === restart.times) return false;
    return restart.after === 'any' || !('code' in exit && exit.code === 0);
  }

  #command([file = '(no command)', ...args]: readonly string[]): Command {
    const { image, variables } = this.#additions;
    return { file, args, env: { HOSTNAME: this.service.hostname, ...image.settings.variables, ...variables } };
  }
}
