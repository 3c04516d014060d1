import { readdirSync, realpathSync } from 'node:fs';
import { orElse } from '#foundation';
import type { Command } from '#interfaces';
import type { Host } from '../machine/host.ts';
import { nodePlaces, packagesFolder, places } from '../places.ts';
import { NodeRoot } from './node-root.ts';
import { machineInput } from './root.ts';

/** Other programs leave their files there. */
export const temporaryFolders: readonly string[] = ['/tmp', '/var/tmp'];

/** The entry of a temporary folder in which `path` lies; null: it lies elsewhere. */
export function temporaryEntry(path: string): string | null {
  return /^(?:\/var)?\/tmp\/[^/]+/.exec(path)?.[0] ?? null;
}

/**
 * The root of a node that runs programs of this machine: a copy of it, made on writing. Its temporary folders have only what its command
 * names, because what other programs leave there would change a run.
 */
export class MachineRoot extends NodeRoot {
  readonly #shown = new Set<string>();

  constructor(host: Host) {
    super(host);
    const { tree } = this;
    const { folders: own, shown } = host.world.request;
    tree.show('/');
    tree.memory('/run');
    for (const folder of temporaryFolders) tree.memory(folder, '1777');
    this.addKernel();
    this.addPlaces();
    tree.folder(nodePlaces(host.name).temporary);
    tree.show(places.home);
    tree.show(places.aboveProject);
    const packages = packagesFolder();
    if (packages !== null) tree.show(packages, places.packages);
    // An overlay of its own lets an ordinary user write to a folder that lies in one of root.
    const folders = [own.home ?? [], own.project ?? [], shown]
      .flat()
      .flatMap((folder) => orElse(() => [folder, realpathSync(folder)], []));
    const wanted = folders.flatMap((folder) => [temporaryEntry(folder) ?? folder, folder]);
    for (const folder of wanted.toSorted()) this.#show(folder);
  }

  input(path: string): string | null {
    return machineInput(path);
  }

  beginLife({ file, args, env }: Command): void {
    const text = [file, ...args, ...Object.values(env)].join('\n');
    for (const folder of temporaryFolders.filter((path) => text.includes(`${path}/`))) {
      const entries = orElse(() => readdirSync(folder), []).map((name) => `${folder}/${name}`);
      for (const entry of entries.filter((path) => names(text, path)).toSorted()) {
        this.#show(entry);
        this.#show(temporaryEntry(orElse(() => realpathSync(entry), '')) ?? entry);
      }
    }
  }

  #show(path: string): void {
    if (this.#shown.has(path) || /^\/(?:$|run\b|dev\b|proc\b)/.test(path)) return;
    this.#shown.add(path);
    this.tree.show(path);
    this.noteMount();
  }
}

/** Whether `text` has the path, or one inside it. */
function names(text: string, path: string): boolean {
  const parts = text.split(path);
  return parts
    .slice(1)
    .some((after, at) => !/^[\w.-]/.test(after) && !/[\w}]$/.test((parts[at] ?? '').replace(/-\w$/, '')));
}
