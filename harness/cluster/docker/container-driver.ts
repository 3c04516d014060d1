import { chmod, mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { UsageError } from '#foundation';
import { type NodeFiles, storeStream } from '#harness/stored';
import type { ClockMode, NodeAddress, NodeFile, StartOccasion } from '#interfaces';
import type { NodeDriver, Started, StopRule } from '../drivers.ts';
import type { ClockAgent } from '../injectors/clock/clock-agent.ts';
import { faketimeInImage } from '../injectors/clock/faketime.ts';
import { NodeClocks } from '../injectors/clock/node-clocks.ts';
import { PatchedClocks } from '../injectors/clock/patched-clocks.ts';
import type { NodeDisk } from '../injectors/disk/node-disk.ts';
import type { NodeLife } from '../injectors/faulty-node.ts';
import { finishOnce } from '../once/finish-once.ts';
import { progressIn } from '../revival.ts';
import { imageId } from './build-image.ts';
import { copyDirectories } from './container-data.ts';
import { changedPaths, containerFile } from './container-file.ts';
import { containerExit, containerLife, containerState, containerStopRule, signalContainer } from './container-life.ts';
import { containerProcess, dropsSignal } from './container-process.ts';
import { directoryInside, engineKeepsOutput, fixedLaunch, scriptOf, writeScript } from './container-start.ts';
import {
  type ContainerParts,
  createContainer,
  diskFor,
  explainedRefusal,
  type NodeResources,
  replaceContainer,
} from './create-container.ts';
import type { Engine } from './engine.ts';
import { runInContainer } from './run-in-container.ts';
import { SavedOutput } from './saved-output.ts';
import { hasOtherSdkLibrary } from './sdk-library-mount.ts';
import { pulledImage } from './system-image.ts';
import { writtenVolumes } from './written-volumes.ts';

export type ContainerDriverParts = ContainerParts &
  Readonly<{
    engine: Engine;
    /** The node can access only their `directory`. */
    files: NodeFiles;
    /** How the node's clocks can be changed; null: they cannot. */
    clockMode: ClockMode | null;
    /** Changes the clocks of a system that hides them; null or absent: the run needs none. */
    clockAgent?: ClockAgent | null;
    /** Whether the node has a dedicated disk, which can lose power. */
    hasDisk: boolean;
    /** The image of upgraded nodes; null or absent: it is the same. */
    upgradeImage?: string | null;
  }>;

const answerName = 'answer.txt';
/** Shell lines that pass on only the last line, and only if it is a number: other output may contain secrets. */
const lastNumber =
  'last=; while read -r line || [ -n "$line" ]; do [ -z "$line" ] || last=$line; done; case $last in *[!0-9-]*) ;; *) echo "$last" ;; esac';

/**
 * A node in an unprivileged container, which uses the network of its holder and is kept for all starts. The node is the first
 * process of the container, without an init, so that it receives the signals to the container.
 */
export class ContainerDriver implements NodeDriver {
  readonly kind = 'container';
  readonly directoryInside: string = directoryInside;
  readonly node: string;
  readonly files: NodeFiles;
  readonly clocks: NodeClocks;
  readonly serverClocks: PatchedClocks | null;
  readonly disk: NodeDisk | null;
  readonly dataDirectory: string | null;
  readonly #parts: ContainerDriverParts;
  #container: Docker.Container;
  /** The `fixedLaunch` with which the container was created. */
  #launch: string;
  /** Whether the container has `upgradeImage`. */
  #isUpgraded = false;
  /** Null: the node writes its log itself. */
  readonly #output: SavedOutput | null;

  private constructor(
    parts: ContainerDriverParts,
    { files, clocks, disk }: NodeResources,
    container: Docker.Container,
  ) {
    this.#parts = parts;
    this.node = parts.holder.node;
    this.files = files;
    this.clocks = clocks;
    this.serverClocks = parts.clockAgent ? new PatchedClocks(this.node, parts.clockAgent) : null;
    this.disk = disk;
    this.dataDirectory = parts.setup.data === undefined ? files.data : (disk?.mountPoint ?? null);
    this.#container = container;
    this.#launch = fixedLaunch(parts);
    this.#output = engineKeepsOutput(parts) ? new SavedOutput(files.log, parts.secrets) : null;
  }

  /** Creates the container without starting it. */
  static async create(parts: ContainerDriverParts): Promise<ContainerDriver> {
    const {
      holder: { node },
      clockMode: mode,
      files,
    } = parts;
    await mkdir(files.data, { recursive: true });
    const interposition = mode === null ? null : { mode, library: faketimeInImage };
    const clocks = new NodeClocks({ node, interposition, directory: files.directory, directoryInside });
    const resources = { files, clocks, disk: parts.hasDisk ? await diskFor(parts, files) : null };
    return new ContainerDriver(parts, resources, await createContainer(parts, resources));
  }

  get address(): NodeAddress {
    const { clientAddress: client, adminPort, address } = this.#parts.holder;
    return { node: this.node, client, adminPort, ...(address !== client.host && { aliases: [address] }) };
  }

  /** The digest of the image. */
  async image(): Promise<string> {
    return (await this.#container.inspect()).Image;
  }

  /** The engine makes a volume for each `VOLUME` of the image that `data` does not cover. */
  writtenVolumes(): Promise<readonly string[]> {
    return writtenVolumes(this.#container);
  }

  changedFiles(): Promise<readonly string[]> {
    return changedPaths(this.#container);
  }

  async syncDisk(): Promise<void> {
    await this.disk?.sync();
  }

  async hasFirstImage(): Promise<boolean> {
    return (await this.image()) === (await imageId(this.#parts.docker, this.#parts.image));
  }

  async prepareImage(name: string | null): Promise<() => Promise<void>> {
    const image = name === null ? this.#parts.image : await pulledImage(this.#parts.engine, name);
    return async () => {
      this.#container = await replaceContainer(this.#container, { ...this.#parts, image }, this);
    };
  }

  async reconfigure(): Promise<void> {
    const isSame = fixedLaunch(this.#parts) === this.#launch && this.#isUpgraded === (this.#upgradeImage !== null);
    if (!isSame) await this.#renew({ keepsData: true });
  }

  async fillData(signal?: AbortSignal): Promise<void> {
    const { setup, place, system } = this.#parts;
    const script = setup.once?.(place) ?? null;
    if (script === null) return;
    if (typeof scriptOf(this.#parts, 'first') !== 'string')
      throw new UsageError(
        `${system.name}: in Docker, "once" needs a shell; give ${this.node} a "command" that is one string.`,
      );
    await this.#run(script);
    await finishOnce(containerExit(this.#container), this, system, signal);
    await this.disk?.sync();
  }

  erase(): Promise<void> {
    return this.#renew({ keepsData: false });
  }

  async saveData(): Promise<() => Promise<void>> {
    const giveTo = await copyDirectories(this.#container, this.#parts.setup.data?.(this.node) ?? []);
    return async () => {
      await this.erase();
      await giveTo(this.#container);
      await this.disk?.sync();
    };
  }

  expectEnd(isExpected: boolean): void {
    this.files.expectEnd(isExpected);
  }

  runBeside(script: string): Promise<string> {
    return runInContainer(this.#container, script, this.#parts.secrets);
  }

  life(): Promise<NodeLife | null> {
    return containerLife(this.#container);
  }

  async pid(): Promise<number | null> {
    const state = await containerState(this.#container);
    return state?.Running === true ? state.Pid : null;
  }

  processes(): Promise<readonly number[]> {
    return containerProcess(this.#container, this.node);
  }

  openPorts(): Promise<readonly number[]> {
    return this.#parts.holder.listeningPorts();
  }

  async listening(): Promise<Readonly<{ host: string; ports: readonly number[] }>> {
    return { host: this.#parts.holder.address, ports: await this.openPorts() };
  }

  signal(name: NodeJS.Signals): Promise<void> {
    return signalContainer(this.#container, name, this.#parts.system);
  }

  /** The signal of an image is meant for its own command. */
  async stopRule(): Promise<StopRule> {
    return scriptOf(this.#parts, 'first') === null ? containerStopRule(this.#container) : {};
  }

  async ignoresStop(): Promise<boolean> {
    return dropsSignal(this.#container, (await this.stopRule()).signal);
  }

  async start(occasion: () => Promise<StartOccasion>): Promise<Started> {
    await this.serverClocks?.watch({ file: 'cgroup', text: this.#container.id });
    if ((await this.pid()) === null) await this.#run(scriptOf(this.#parts, await occasion()));
    // The clocks of the engine and of this machine have to agree.
    const startedAtMs = Date.parse((await containerState(this.#container))?.StartedAt ?? '');
    this.clocks.processBegan(Number.isNaN(startedAtMs) ? 0 : Math.max(0, Date.now() - startedAtMs));
    return { exited: containerExit(this.#container) };
  }

  /** Runs the script of the system in the container. Its errors go to the node's log. */
  async progress(timeoutMs: number): Promise<number | null> {
    const script = this.#parts.setup.progressScript(this.#parts.place);
    if (script === null) return null;
    const answer = join(this.files.directory, answerName);
    await storeStream(answer, '');
    await chmod(answer, 0o666); // for any user of the container
    await this.#run(`{ ${script}\n} | { ${lastNumber}; } >${directoryInside}/${answerName}`);
    const timer = setTimeout(() => void this.signal('SIGKILL'), timeoutMs);
    try {
      await this.#container.wait();
    } finally {
      clearTimeout(timer);
    }
    return progressIn(await readFile(answer, 'utf8'));
  }

  get copiesLog(): boolean {
    return this.#output !== null;
  }

  get logStamps(): NodeDriver['logStamps'] {
    return this.#output?.stamps;
  }

  async saveLog(): Promise<void> {
    await this.#output?.save(this.#container);
  }

  hasOtherSdkLibrary(): Promise<boolean> {
    return hasOtherSdkLibrary(this.#container);
  }

  readFile({ inContainer }: NodeFile): Promise<Buffer> {
    return containerFile(this.#container, inContainer);
  }

  /** Null: the node is not meant to run another image. */
  get #upgradeImage(): string | null {
    const { system, upgradeImage = null } = this.#parts;
    return system.upgrade?.nodes.has(this.node) === true ? upgradeImage : null;
  }

  async #renew(how: Readonly<{ keepsData: boolean }>): Promise<void> {
    const image = this.#upgradeImage ?? (this.#isUpgraded ? this.#parts.image : await this.image());
    this.#container = await replaceContainer(this.#container, { ...this.#parts, image }, this, how);
    [this.#launch, this.#isUpgraded] = [fixedLaunch(this.#parts), this.#upgradeImage !== null];
  }

  async #run(script: ReturnType<typeof scriptOf>): Promise<void> {
    const { secrets } = this.#parts;
    if (typeof script === 'string') await writeScript(this.#container, { secrets, files: this.files, script });
    await this.#container.start().catch((error: unknown) => {
      throw explainedRefusal(error, this.#parts);
    });
  }
}
