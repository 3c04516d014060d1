import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hasDataSecrets, makeFolder, type Secrets, storeFull } from '#foundation';
import { NodeFiles, storeFolder } from '#harness/stored';
import { removeDisks } from './injectors/disk/node-disk.ts';
import { PrivateFolder, privateParent } from './left-overs/private-folder.ts';

/** `needsDisk`: as for `privateParent` (default: false). */
export type NodeFoldersParts = Readonly<{ runDirectory: string; secrets?: Secrets | undefined; needsDisk?: boolean }>;

/**
 * The folders in which the nodes of a cluster write. With secrets they are outside the store, which gets only a masked copy at the end. So
 * the store has no secret at any moment. Dispose of it when the nodes have ended.
 */
export class NodeFolders implements AsyncDisposable {
  readonly #parts: NodeFoldersParts;
  readonly #hasSecrets: boolean;
  #private: PrivateFolder | null = null;

  constructor(parts: NodeFoldersParts) {
    this.#parts = parts;
    this.#hasSecrets = hasDataSecrets(parts.secrets);
  }

  /** For files that never enter the store. */
  get temporary(): string {
    return join(this.#privatePath, 'temporary');
  }

  /** The folder of a node, or of another service of a Compose file. */
  directoryOf(service: string): string {
    return join(this.#hasSecrets ? this.#privatePath : this.#parts.runDirectory, 'nodes', service);
  }

  /** Creates the folder of the log. */
  filesOf(node: string): NodeFiles {
    const stored = join(this.#parts.runDirectory, 'nodes', node);
    makeFolder(stored);
    return new NodeFiles(this.directoryOf(node), stored);
  }

  /** @throws UsageError if the disk of the private folder is full, which may have hit the nodes */
  async [Symbol.asyncDispose](): Promise<void> {
    using folder = this.#private;
    this.#private = null;
    if (folder === null || !this.#hasSecrets) return;
    const { runDirectory, secrets } = this.#parts;
    const full = storeFull(folder.path, undefined, 'temporary');
    await removeDisks(folder.path);
    if (full !== null) throw full;
    // Somebody may have deleted the store.
    if (existsSync(runDirectory)) storeFolder(join(folder.path, 'nodes'), join(runDirectory, 'nodes'), secrets);
  }

  get #privatePath(): string {
    const { runDirectory, needsDisk = false } = this.#parts;
    const parent = (): string => privateParent(runDirectory, { needsDisk: needsDisk && this.#hasSecrets });
    return (this.#private ??= new PrivateFolder(parent(), runDirectory)).path;
  }
}
