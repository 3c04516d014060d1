import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { errorLine, OperatingError } from '#foundation';
import { installedInImage } from '../docker/node-image.ts';
import { commandStarter, followCommand, type RemoteCommand } from '../remote-command.ts';
import type { Kubectl } from './kubectl.ts';
import type { ReceivedRuns } from './received-runs.ts';

/** Variables that change the output, and name nothing of this machine. */
const passedOn = /^(?:NO_COLOR|FORCE_COLOR|TZ|CI|BALLOTPROOF_SENDS_RESULTS)$/;
/** A lost host does not close its connections. */
const silenceMaxMs = 60_000;
const copyTimeoutMs = 30 * 60_000;

/** A running pod of `waitingPod`. It gets files of this machine at their own paths, so that paths in reports hold on both sides. */
export class JobPod implements Disposable {
  readonly name: string;
  readonly #kubectl: Kubectl;
  readonly #root: string;
  readonly #children = new Set<ChildProcessWithoutNullStreams>();

  /** `root`: a folder of the pod that is the root of its commands, with Node at the path that it has here (default: none). */
  constructor(kubectl: Kubectl, name: string, root: string = '') {
    this.#root = root;
    this.#kubectl = kubectl;
    this.name = name;
  }

  /** Copies files, folders and links, by their absolute paths. Those of the image stay. @throws OperatingError */
  async send(paths: readonly string[]): Promise<void> {
    const pack = this.#own(spawn('tar', ['-czf', '-', '-C', '/', '--null', '-T', '-'], { detached: true }));
    pack.stdin.end(paths.map((path) => `.${path}\0`).join(''));
    await this.#pipe(pack, this.#exec(['tar', '-xzf', '-', '-C', '/', '--no-same-owner', '--skip-old-files']));
  }

  /** Unpacks a gzipped archive of this machine over the files of its root. @throws OperatingError */
  async unpack(archive: string): Promise<void> {
    const pack = this.#own(spawn('cat', [archive], { detached: true }));
    await this.#pipe(pack, this.#exec(['tar', '-xzf', '-', '-C', `${this.#root}/`, '--no-same-owner']));
  }

  /** Gives the root folder of the commands the folders of the kernel, and Node. @throws OperatingError POD_LOST */
  async prepareRoot(): Promise<void> {
    const script = `set -e; cd ${this.#root}; mkdir -p proc sys dev run "./\${1%/*}"; mkdir -p -m 1777 tmp var/tmp
for folder in proc sys dev; do mount --rbind /$folder $folder; done; cp "$0" "./$1"`;
    const args = [installedInImage.node, process.execPath];
    await this.#pipe(this.#own(spawn('true', { detached: true })), this.#exec(['sh', '-c', script, ...args]));
  }

  /** Copies folders of the pod's store to the same paths here; null: all of it. @throws OperatingError POD_LOST, POD_REFUSED */
  async fetch(into: ReceivedRuns, directories: readonly string[] | null): Promise<void> {
    const entries = directories?.map((directory) => into.entryOf(directory)) ?? ['.'];
    // Status 1: a file has changed meanwhile.
    const script = 'mkdir -p "$0" && cd "$0" && { tar --hard-dereference -czf - -- "$@" || [ $? = 1 ]; }';
    const pack = this.#exec(['sh', '-c', script, this.#root + into.store, ...entries]);
    pack.stdin.end();
    const timer = setTimeout(() => this[Symbol.dispose](), copyTimeoutMs);
    const unpacking = into.unpack(pack.stdout, entries).then(
      () => null,
      (error: unknown) => {
        pack.kill();
        return error;
      },
    );
    const [error, failures] = await Promise.all([unpacking, failuresOf(pack)]).finally(() => clearTimeout(timer));
    if (error instanceof OperatingError) throw error;
    this.#requireCopied('from', error === null ? failures : [errorLine(error), ...failures]);
  }

  /** Runs a command of Ballotproof, and returns its exit status. @throws OperatingError POD_LOST */
  async run(command: RemoteCommand, variables: Readonly<Record<string, string>>): Promise<number> {
    const node = this.#root === '' ? [installedInImage.node] : ['chroot', this.#root, process.execPath];
    const child = this.#exec([...node, '-e', commandStarter]);
    const complaints = text(child.stderr);
    const env = {
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => passedOn.test(name))),
      HOME: '/root',
      ...variables,
    };
    const silence = setTimeout(() => child.kill(), silenceMaxMs);
    child.stdout.on('data', () => silence.refresh());
    const status = await followCommand({ input: child.stdin, output: child.stdout }, command, env).finally(() =>
      clearTimeout(silence),
    );
    child.stdin.end();
    if (status !== null) return status;
    const said = (await complaints).trim().split('\n').at(-1) || 'it does not answer';
    throw new OperatingError('POD_LOST', `pod ${this.name} was lost: ${said}.`);
  }

  /** Ends the connections to the pod, so that all waits for it fail. */
  [Symbol.dispose](): void {
    for (const child of this.#children) child.kill();
  }

  #exec(command: readonly string[]): ChildProcessWithoutNullStreams {
    return this.#own(this.#kubectl.exec(this.name, command));
  }

  #own(child: ChildProcessWithoutNullStreams): ChildProcessWithoutNullStreams {
    this.#children.add(child);
    child.on('error', () => {}); // its status tells
    child.stdin.on('error', () => {});
    return child.on('close', () => this.#children.delete(child));
  }

  async #pipe(pack: ChildProcessWithoutNullStreams, unpack: ChildProcessWithoutNullStreams): Promise<void> {
    pack.stdout.pipe(unpack.stdin);
    unpack.stdout.resume();
    unpack.on('close', (status) => void (status === 0 ? pack.stdout.resume() : pack.kill()));
    const timer = setTimeout(() => this[Symbol.dispose](), copyTimeoutMs);
    const failures = await Promise.all([pack, unpack].map(failuresOf)).finally(() => clearTimeout(timer));
    this.#requireCopied('to', failures.flat());
  }

  #requireCopied(way: string, failures: readonly string[]): void {
    if (failures.length > 0)
      throw new OperatingError(
        'POD_LOST',
        `files could not be copied ${way} pod ${this.name}: ${failures.join('; ')}.`,
      );
  }
}

async function failuresOf(child: ChildProcessWithoutNullStreams): Promise<readonly string[]> {
  const [said, [status]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  return status === 0 ? [] : [said.trim().split('\n')[0] || `${child.spawnfile} was ended`];
}
