import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { hiddenSecrets, UsageError } from '#foundation';
import { type NodeFiles, storeStream } from '#harness/stored';
import type { Exit, NodeAddress, NodeFile, StartOccasion, System } from '#interfaces';
import { sdkLibraryPath } from '#simulator';
import { withAssertionVariables } from '../assertion-files.ts';
import { exitOf } from '../docker/container-life.ts';
import { type ContainerStart, directoryInside, filesInside, scriptOf } from '../docker/container-start.ts';
import { outputPipe, podFolder } from '../docker/holder/pod-protocol.ts';
import { sdkFiles } from '../docker/holder/sdk-file-follower.ts';
import { noCommand, programProblem } from '../docker/refused-start.ts';
import { scriptFailure, scriptTimeoutMs } from '../docker/run-in-container.ts';
import type { NodeDriver, Started, StopRule } from '../drivers.ts';
import { stopSignalOf } from '../images/image-settings.ts';
import type { ClockChange } from '../injectors/clock/agent/protocol.ts';
import { NodeClocks } from '../injectors/clock/node-clocks.ts';
import { PatchedClocks } from '../injectors/clock/patched-clocks.ts';
import type { NodeLife } from '../injectors/faulty-node.ts';
import { finishOnce } from '../once/finish-once.ts';
import { progressIn } from '../revival.ts';
import { execScript } from './job-scripts.ts';
import { MirroredLog } from './mirrored-log.ts';
import type { NodeContainer } from './node-container.ts';
import type { PodHolder, PodJob } from './pod-holder.ts';

export type PodDriverParts = ContainerStart &
  Readonly<{
    holder: PodHolder;
    system: System;
    files: NodeFiles;
    first: NodeContainer;
    /** The container with the image of the upgrade; null: it is the same. */
    upgraded: NodeContainer | null;
    clockChanges: readonly ClockChange[];
  }>;

const startScript = `${podFolder}/start.sh`;

/** A node in a pod. Its files there are copied to its directory in the run: the log all the time, the others after each exit. */
export class PodDriver implements NodeDriver {
  readonly kind = 'container';
  readonly copiesLog = true;
  readonly directoryInside: string = directoryInside;
  readonly node: string;
  readonly files: NodeFiles;
  readonly clocks: NodeClocks;
  readonly serverClocks: PatchedClocks | null;
  readonly #parts: PodDriverParts;
  readonly #holder: PodHolder;
  readonly #log: MirroredLog;
  #container: NodeContainer;
  /** The `files` of the definition that the container has, as JSON; null: none yet. */
  #givenFiles: string | null = null;
  #hasStarted = false;
  #assertionBytes = 0;

  constructor(parts: PodDriverParts) {
    const { holder, secrets } = parts;
    const { node } = holder;
    this.#parts = parts;
    this.#holder = holder;
    this.#container = parts.first;
    this.node = node;
    this.files = parts.files;
    mkdirSync(this.files.data, { recursive: true });
    this.clocks = new NodeClocks({ node, interposition: null, directory: this.files.directory });
    this.serverClocks =
      parts.clockChanges.length > 0
        ? new PatchedClocks(node, {
            changes: parts.clockChanges,
            ask: async (request) => JSON.parse(await holder.ask({ kind: 'clock', line: JSON.stringify(request) })),
          })
        : null;
    this.#log = new MirroredLog(this.files.log, (...part) => holder.readPart(filesInside.log, ...part), secrets);
    this.#log.follow().catch(() => null); // it ends with the connection
  }

  get address(): NodeAddress {
    const { clientAddress: client, adminPort } = this.#holder;
    return { node: this.node, client, adminPort };
  }

  get logStamps(): NodeDriver['logStamps'] {
    return this.#log.stamps;
  }

  async image(): Promise<string> {
    return this.#container.spec.image.image;
  }

  async hasFirstImage(): Promise<boolean> {
    return (await this.image()) === this.#parts.first.spec.image.image;
  }

  async reconfigure(): Promise<void> {
    const next = this.#plannedContainer;
    if (next === this.#container) return;
    await next.takeDataOf(this.#container);
    [this.#container, this.#givenFiles] = [next, null];
  }

  async fillData(signal?: AbortSignal): Promise<void> {
    const { setup, place, system } = this.#parts;
    const script = setup.once?.(place) ?? null;
    if (script === null) return;
    await this.#giveFiles();
    const job = await this.#launch(['/bin/sh', '-c', script], `>${outputPipe} 2>&1`);
    await finishOnce(this.#exitOf(job), this, system, signal);
  }

  async erase(): Promise<void> {
    [this.#container, this.#givenFiles] = [this.#plannedContainer, null];
    await this.#container.erase();
  }

  /** Tells the launchers of the node's named processes. The holder does it before it looks at a later request. */
  expectEnd(isExpected: boolean): void {
    const written = isExpected ? this.#holder.write(filesInside.mayEnd, '') : this.#holder.remove(filesInside.mayEnd);
    written.catch(() => null); // later requests fail too
  }

  async runBeside(script: string): Promise<string> {
    const { place, secrets } = this.#parts;
    if (place.hasShell === false) throw scriptFailure({ status: null, printed: '', hasShell: false });
    if ((await this.life()) === null) throw new Error(`${this.node} is down`);
    const job = execScript(['/bin/sh', '-c', script], this.#variables);
    const { status, output } = await this.#holder.run(this.#container.spec.name, job, scriptTimeoutMs);
    const printed = hiddenSecrets(output.toString(), secrets);
    if (status !== 0) throw scriptFailure({ status, printed, hasShell: true });
    return printed;
  }

  async life(): Promise<NodeLife | null> {
    return JSON.parse(await this.#holder.ask({ kind: 'life' })) as NodeLife | null;
  }

  openPorts(): Promise<readonly number[]> {
    return this.#holder.listeningPorts();
  }

  async listening(): Promise<Readonly<{ host: string; ports: readonly number[] }>> {
    return { host: this.#holder.address, ports: await this.openPorts() };
  }

  async signal(name: NodeJS.Signals): Promise<void> {
    await this.#holder.ask({ kind: 'signal', name });
  }

  /** The signal of an image is meant for its own command. */
  async stopRule(): Promise<StopRule> {
    const { stopSignal } = this.#container.spec.settings;
    return scriptOf(this.#parts, 'first') === null ? { signal: stopSignalOf(stopSignal) } : {};
  }

  async start(occasion: () => Promise<StartOccasion>): Promise<Started> {
    const script = scriptOf(this.#parts, await occasion());
    const { name: container, settings } = this.#container.spec;
    const command =
      typeof script === 'string' ? ['/bin/sh', startScript] : (script ?? [...settings.entrypoint, ...settings.command]);
    await this.#giveFiles();
    if (!this.#hasStarted) {
      await this.#requireProgram(command, script === null ? 'none' : typeof script === 'string' ? 'string' : 'list');
    }
    this.#hasStarted = true;
    if (typeof script === 'string') {
      await storeStream(join(this.files.directory, 'start.sh'), `${script}\n`, { secrets: this.#parts.secrets });
      await this.#holder.write(startScript, `${script}\n`);
    }
    await this.serverClocks?.watch({ file: 'cgroup', text: await this.#holder.ask({ kind: 'cgroup', container }) });
    return { exited: this.#exitOf(await this.#launch(command, `>${outputPipe} 2>&1`)) };
  }

  async progress(timeoutMs: number): Promise<number | null> {
    const script = this.#parts.setup.progressScript(this.#parts.place);
    if (script === null) return null;
    const { ended, takeOutput } = await this.#launch(['/bin/sh', '-c', script], `2>${outputPipe}`);
    const timer = setTimeout(() => void this.signal('SIGKILL').catch(() => null), timeoutMs);
    await ended.finally(() => clearTimeout(timer));
    return progressIn((await takeOutput()).toString());
  }

  async saveLog(): Promise<void> {
    await this.#log.catchUp({ hasEnded: false });
    for (const name of Object.values(this.#parts.system.records ?? {})) {
      const content = await this.#holder.read(`${directoryInside}/${name}`);
      if (content.length > 0) await storeStream(join(this.files.directory, name), content);
    }
  }

  async hasOtherSdkLibrary(): Promise<boolean> {
    return !this.#container.spec.files.includes(sdkLibraryPath) && this.#container.has(sdkLibraryPath);
  }

  readFile({ inContainer }: NodeFile): Promise<Buffer> {
    return this.#container.read(inContainer);
  }

  get #plannedContainer(): NodeContainer {
    const { system, first, upgraded } = this.#parts;
    return system.upgrade?.nodes.has(this.node) === true ? (upgraded ?? first) : first;
  }

  get #variables(): Readonly<Record<string, string>> {
    const { setup, place } = this.#parts;
    const { variables } = this.#container.spec.settings;
    return { ...variables, ...withAssertionVariables(filesInside.assertions, setup.environment(place)) };
  }

  #launch(command: readonly string[], redirection: string): Promise<PodJob> {
    const script = `${execScript(command, this.#variables)} ${redirection}`;
    return this.#holder.launch(this.#container.spec.name, script, { isNode: true });
  }

  /** Only if they have changed, because a server may rewrite its own. */
  async #giveFiles(): Promise<void> {
    const files = this.#parts.setup.files(this.#parts.place);
    if (JSON.stringify(files) !== this.#givenFiles) await this.#container.putFiles(files);
    this.#givenFiles = JSON.stringify(files);
  }

  async #requireProgram([program]: readonly string[], command: 'string' | 'list' | 'none'): Promise<void> {
    const { system, secrets } = this.#parts;
    const why = program === undefined ? null : await this.#container.obstacleTo(program, this.#variables);
    const problem = program === undefined ? noCommand : why && programProblem({ program, why, command });
    if (problem) throw new UsageError(hiddenSecrets(`${system.name}: ${this.node} cannot start: ${problem}`, secrets));
  }

  async #exitOf({ ended }: PodJob): Promise<Exit> {
    const status = await ended;
    await Promise.all([this.#log.catchUp({ hasEnded: true }), this.#copyAssertions()]);
    return exitOf(status);
  }

  /** The holder has collected them. */
  async #copyAssertions(): Promise<void> {
    for (;;) {
      const part = await this.#holder.readPart(`${filesInside.assertions}/${sdkFiles.whole}`, this.#assertionBytes);
      if (part.length === 0) return;
      this.#assertionBytes += part.length;
      await storeStream(join(this.files.assertions, sdkFiles.whole), part, { flag: 'a', isExact: true });
    }
  }
}
