/** With secrets, the folders of the nodes are in memory, and the store gets only a masked copy at the end. So it has no secret at any moment. */
import { rmSync, symlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { copyMasked, dataSecrets, hasDataSecrets, hiddenNotesOf, makeFolder } from '#foundation';
import { nodePlaces, places } from '../places.ts';
import type { SimulationRequest } from '../protocol.ts';
import { bindDirectory, mountMemory } from './mounts.ts';

const shown = `${places.run}/nodes`;
/** The real folder of the run. No node sees this path. */
const stored = `${places.root}/stored-nodes`;

/** The result of `once` has to stay as it is, and is no part of a store. */
export function hasPrivateNodes({ secrets, packsData }: SimulationRequest): boolean {
  return packsData !== true && hasDataSecrets(secrets);
}

/** Covers the folders of the nodes. Links lead the logs and their records to the store at once, because they are written without secrets. */
export function coverNodeFolders({ nodes }: SimulationRequest): void {
  makeFolder(shown);
  bindDirectory(shown, stored);
  mountMemory(shown);
  for (const node of nodes) {
    const { directory } = nodePlaces(node);
    for (const folder of [directory, `${stored}/${node}`]) makeFolder(folder);
    for (const name of linkedNames(node)) symlinkSync(`${stored}/${node}/${name}`, `${directory}/${name}`);
  }
}

/** No program may be left. */
export function saveNodeFolders({ nodes, secrets }: SimulationRequest): void {
  for (const node of nodes)
    for (const name of linkedNames(node))
      rmSync(`${nodePlaces(node).directory}/${name}`, { recursive: true, force: true });
  copyMasked(shown, stored, dataSecrets(secrets));
}

function linkedNames(node: string): readonly string[] {
  const log = basename(nodePlaces(node).log);
  return [log, hiddenNotesOf(log), `${log}.cut`, 'log-times.json'];
}
