import { createWriteStream, renameSync, rmSync, statSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { pack } from 'tar-stream';
import { errorMessage, UsageError } from '#foundation';
import type { Stage } from './stage.ts';

/** Packs the members into `folder` of a .tar.gz, without owners. The file appears only when it is whole. @throws UsageError */
export async function writeArchive(stage: Stage, folder: string, file: string): Promise<void> {
  const partial = `${file}.${process.pid}.new`;
  const archive = pack();
  for (const name of [...stage.members].toSorted()) {
    const mode = (statSync(stage.pathOf(name)).mode & 0o100) === 0 ? 0o644 : 0o755;
    archive.entry({ name: `${folder}/${name}`, mode }, stage.read(name));
  }
  archive.finalize();
  try {
    await pipeline(archive, createGzip(), createWriteStream(partial));
    renameSync(partial, file);
  } catch (error) {
    throw new UsageError(`${file} cannot be written (${errorMessage(error)}). Choose another --out.`);
  } finally {
    rmSync(partial, { force: true });
  }
}
