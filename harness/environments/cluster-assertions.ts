import { join } from 'node:path';
import type { AssertionGap } from '#checker';
import type { CollectedAssertions, System } from '#interfaces';
import { AssertionFiles } from './assertion-files.ts';
import type { NodeDriver } from './drivers.ts';
import { NodeFiles } from './node-files.ts';

export type ClusterAssertionsParts = Readonly<{ system: System; runDirectory: string; isSimulated?: boolean }>;

/** The assertions of all nodes. Create it before they start, which those of a Compose file do before there is a cluster. */
export class ClusterAssertions implements Disposable {
  /** The nodes whose SDKs find a library that is not ours. */
  readonly #unheard = new Set<string>();
  readonly #files: ReadonlyMap<string, AssertionFiles>;

  constructor({ system: { nodes, secrets = {} }, runDirectory, isSimulated = false }: ClusterAssertionsParts) {
    const folderOf = (node: string): string => new NodeFiles(join(runDirectory, 'nodes', node)).assertions;
    this.#files = new Map(
      nodes.map((node) => [node, new AssertionFiles({ node, folder: folderOf(node), secrets, isSimulated })]),
    );
  }

  noteExit(node: string): void {
    this.#files.get(node)?.noteExit();
  }

  async findOtherLibraries(drivers: readonly NodeDriver[]): Promise<void> {
    for (const driver of drivers) if ((await driver.hasOtherSdkLibrary?.()) === true) this.#unheard.add(driver.node);
  }

  read(): CollectedAssertions {
    const all = [...this.#files.values()].map((files) => files.read());
    const gaps = [...this.#unheard].map((node): AssertionGap => ({ node, code: 'other-library', text: '' }));
    return {
      assertions: all.flatMap(({ assertions }) => assertions),
      assertionGaps: [...gaps, ...all.flatMap(({ assertionGaps }) => assertionGaps)],
    };
  }

  [Symbol.dispose](): void {
    for (const files of this.#files.values()) files[Symbol.dispose]();
  }
}
