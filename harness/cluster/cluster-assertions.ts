import { rmdirSync } from 'node:fs';
import { resolve } from 'node:path';
import type { AssertionGap } from '#checker';
import { orElse } from '#foundation';
import { NodeFiles } from '#harness/stored';
import type { CollectedAssertions, System } from '#interfaces';
import { AssertionFiles } from './assertion-files.ts';
import type { NodeDriver } from './drivers.ts';
import type { NodeFolders } from './node-folders.ts';
import { unheardSdk } from './unheard-sdk.ts';

export type ClusterAssertionsParts = Readonly<{ system: System; folders: NodeFolders; isSimulated?: boolean }>;

/** The assertions of all nodes. Create it before they start, which those of a Compose file do before there is a cluster. */
export class ClusterAssertions implements Disposable {
  /** Why the SDKs of nodes write elsewhere, or nowhere. */
  readonly #unheard = new Map<string, AssertionGap>();
  readonly #files = new Map<string, AssertionFiles>();
  readonly #parts: ClusterAssertionsParts;

  constructor(parts: ClusterAssertionsParts) {
    this.#parts = parts;
    for (const node of parts.system.nodes) this.folderOf(node);
  }

  /** The folder for the assertions of a node, or of another service of a Compose file. */
  folderOf(node: string): string {
    const { system, folders, isSimulated = false } = this.#parts;
    const folder = new NodeFiles(resolve(folders.directoryOf(node))).assertions;
    if (!this.#files.has(node))
      this.#files.set(
        node,
        new AssertionFiles({
          node,
          folder,
          secrets: system.secrets ?? {},
          isSimulated,
          allowed: system.allowedAssertions,
        }),
      );
    return folder;
  }

  noteExit(node: string): void {
    this.#files.get(node)?.noteExit();
  }

  async findOtherLibraries(drivers: readonly NodeDriver[]): Promise<void> {
    for (const driver of drivers) {
      const { node } = driver;
      if ((await driver.hasOtherSdkLibrary?.()) === true)
        this.#unheard.set(node, { node, code: 'other-library', text: '' });
    }
  }

  /** Call it while the node runs. */
  async findUnheardSdk(driver: NodeDriver): Promise<void> {
    const text = await unheardSdk(driver);
    if (text !== null) this.#unheard.set(driver.node, { node: driver.node, code: 'no-variables', text });
  }

  read(): CollectedAssertions {
    const all = [...this.#files.values()].map((files) => files.read());
    return {
      assertions: all.flatMap(({ assertions }) => assertions),
      assertionGaps: [...this.#unheard.values(), ...all.flatMap(({ assertionGaps }) => assertionGaps)],
    };
  }

  [Symbol.dispose](): void {
    const { system, folders, isSimulated = false } = this.#parts;
    for (const [name, files] of this.#files) {
      files[Symbol.dispose]();
      // Another service may have nothing else there.
      if (!isSimulated && !system.nodes.includes(name)) orElse(() => rmdirSync(folders.directoryOf(name)), undefined);
    }
  }
}
