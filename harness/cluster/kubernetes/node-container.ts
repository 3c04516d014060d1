import { posix } from 'node:path';
import { hiddenSecrets, OperatingError, type Secrets, scriptQuoted, shellQuoted, UsageError } from '#foundation';
import { sdkLibraryPath } from '#simulator';
import { filesInside } from '../docker/container-start.ts';
import { hasSdkLibrary } from '../docker/sdk-library-mount.ts';
import type { ImageSettings } from '../images/image-settings.ts';
import { copyScript, findScript, packScript, unpackScript } from './job-scripts.ts';
import { hostsFile, type LaunchedContainer, sharedFile } from './node-pod.ts';
import type { PodImage } from './pod-api.ts';
import type { PodHolder } from './pod-holder.ts';

/** A container of a pod in which the node can run. */
export type NodeContainerSpec = LaunchedContainer & Readonly<{ settings: ImageSettings }>;

type Wishes = Readonly<{ files: readonly string[]; isConfined: boolean }>;

const confined = { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } };
const choreTimeoutMs = 300_000;

/** A launcher is the user of the image. Only root can copy the `files` of a definition everywhere, so for others they are mounted. */
export function nodeContainerSpec(
  name: string,
  image: PodImage & Readonly<{ settings: ImageSettings }>,
  { files, isConfined }: Wishes,
): NodeContainerSpec {
  const { settings } = image;
  const canCopy = !isConfined && /^(?:root|0|)(?::|$)/.test(settings.user);
  // All pods of a run have the architecture of the controller.
  const library = hasSdkLibrary ? [sdkLibraryPath] : [];
  const mounted = new Set([hostsFile, ...library, ...(canCopy ? [] : files.map((path) => posix.resolve('/', path)))]);
  return { name, image, settings, files: [...mounted], securityContext: isConfined ? confined : {} };
}

/** The files of a container in a pod. The holder cannot see them, so the launcher does the work. */
export class NodeContainer {
  readonly spec: NodeContainerSpec;
  readonly #holder: PodHolder;
  readonly #data: readonly string[];
  readonly #secrets: Secrets;

  constructor(
    spec: NodeContainerSpec,
    { holder, data, secrets }: Readonly<{ holder: PodHolder; data: readonly string[]; secrets: Secrets }>,
  ) {
    this.spec = spec;
    this.#holder = holder;
    this.#data = data;
    this.#secrets = secrets;
  }

  /** Why a program cannot be run, in the words of a runtime; null: it can. */
  async obstacleTo(program: string, variables: Readonly<Record<string, string>>): Promise<string | null> {
    const why = `if [ -e ${scriptQuoted(program)} ]; then echo permission denied; else echo not found; fi`;
    const printed = await this.#chore('find a program', `${findScript(program, variables)} >/dev/null || ${why}`);
    return printed.toString().trim() || null;
  }

  async has(path: string): Promise<boolean> {
    return (await this.#chore(`look for ${path}`, `[ ! -e ${scriptQuoted(path)} ] || echo yes`)).length > 0;
  }

  read(path: string): Promise<Buffer> {
    return this.#chore(`read ${path}`, `cat ${scriptQuoted(path)}`);
  }

  /** @throws UsageError */
  async putFiles(files: Readonly<Record<string, string>>): Promise<void> {
    const entries = Object.entries(files).map(([path, text]) => [posix.resolve('/', path), text] as const);
    for (const [path, text] of entries) await this.#holder.write(sharedFile(path), text);
    const copied = entries.map(([path]) => path).filter((path) => !this.spec.files.includes(path));
    if (copied.length > 0) await this.#chore('write the "files" of the definition', copyScript(copied), UsageError);
  }

  /** Creates the data folders that the image lacks, if its user may. */
  async createData(): Promise<void> {
    if (this.#data.length > 0)
      await this.#chore('create its data', `mkdir -p ${this.#data.map(shellQuoted).join(' ')} || true`);
  }

  /** Keeps the data of the image, for `erase`. */
  async keepFirstData(): Promise<void> {
    await this.#chore('copy its data', packScript(this.#firstData, this.#data, this.spec.files));
  }

  async erase(): Promise<void> {
    await this.#chore('erase its data', unpackScript(this.#firstData, this.#data, this.spec.files));
  }

  async takeDataOf(other: NodeContainer): Promise<void> {
    const archive = `${filesInside.directory}/moved.cpio`;
    const mounted = [...this.spec.files, ...other.spec.files];
    await other.#chore('copy its data', packScript(archive, this.#data, mounted));
    await this.#chore('take over its data', unpackScript(archive, this.#data, mounted));
    await this.#holder.remove(archive);
  }

  get #firstData(): string {
    return `${filesInside.directory}/first-${this.spec.name}.cpio`;
  }

  async #chore(what: string, script: string, Mistake?: typeof UsageError): Promise<Buffer> {
    const { status, output } = await this.#holder.run(this.spec.name, script, choreTimeoutMs);
    if (status === 0) return output;
    const said = hiddenSecrets(output.toString(), this.#secrets).trim().split('\n').at(-1);
    const sentence = `the pod of ${this.#holder.node} cannot ${what}: ${said}.`;
    throw Mistake === undefined ? new OperatingError('SCRIPT_FAILED', sentence) : new Mistake(sentence);
  }
}
