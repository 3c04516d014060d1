import { existsSync, lstatSync, mkdtempSync, readdirSync, realpathSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { claimFolder, errorLine, orElse } from '#foundation';
import { TaggedImages } from '../docker/tagged-images.ts';
import { openFolders } from './private-folder.ts';
import { removeLeftOvers } from './remove-left-overs.ts';

const prefix = 'ballotproof-bisect-';

/** The temporary folder of a search for a commit, with the store of its runs and the images that are built from it. It may have a copy of `.env`. */
export class ScratchCheckout implements AsyncDisposable {
  readonly folder: string = realpathSync(mkdtempSync(join(tmpdir(), prefix)));
  readonly #claim = claimFolder(this.folder);
  readonly tree: string = join(this.folder, 'tree');
  readonly store: string = join(this.folder, 'store');
  readonly images: TaggedImages = imagesOf(this.folder);

  async [Symbol.asyncDispose](): Promise<void> {
    using _ = this.#claim;
    await remove(this.folder);
  }
}

/** Removes those of this user whose search was killed. `say` gets a line for each removal and each failure. */
export async function removeAbandonedCheckouts(
  say: (line: string) => void,
): Promise<Readonly<{ removed: number; failures: number }>> {
  const counts = { removed: 0, failures: 0 };
  for (const name of orElse(() => readdirSync(tmpdir()), []).filter((one) => one.startsWith(prefix))) {
    const folder = join(tmpdir(), name);
    const status = lstatSync(folder, { throwIfNoEntry: false });
    if (status?.isDirectory() !== true || status.uid !== process.getuid?.()) continue;
    // The owner of an empty folder may be about to claim it.
    if (orElse(() => readdirSync(folder), []).length === 0) continue;
    using claim = orElse(() => claimFolder(folder), null);
    if (claim === null) continue;
    try {
      // Only the store knows the processes of its nodes.
      if (existsSync(join(folder, 'store'))) await removeLeftOvers(join(folder, 'store'), { isThorough: true });
      await remove(folder);
      say(`removed leftover checkout ${folder}`);
      counts.removed++;
    } catch (error) {
      say(`could not remove leftover checkout ${folder}: ${errorLine(error)}`);
      counts.failures++;
    }
  }
  return counts;
}

async function remove(folder: string): Promise<void> {
  await imagesOf(folder).remove();
  const removeFolder = (): Promise<void> => rm(folder, { recursive: true, force: true, maxRetries: 3 });
  // Some builds leave folders that are read-only.
  await removeFolder().catch(() => {
    openFolders(folder);
    return removeFolder();
  });
}

function imagesOf(folder: string): TaggedImages {
  return new TaggedImages(`bisect-${basename(folder).slice(prefix.length)}-`);
}
