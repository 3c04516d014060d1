import { createHash, hash } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { type Secrets, withoutSecrets } from '#foundation';
import { imageId } from '../docker/build-image.ts';
import type { Engine } from '../docker/engine.ts';
import { PrivateFolder } from '../left-overs/private-folder.ts';
import { readArchive } from './image-archive.ts';
import { notedFor, noteSource } from './image-cache.ts';
import { imageSettings } from './image-settings.ts';

/** `counts`: whether a file of the image does, by its absolute path. */
export type IdentityChoice = Readonly<{ counts(path: string): boolean; secrets: Secrets }>;

const answerTimeoutMs = 5000;
const saveTimeoutMs = 600_000;
/** A larger file is a program, and is not searched for secrets. */
const textBytesMax = 2 ** 20;

/**
 * A digest that stays the same when the image is built again from the same sources. Its id does not, because that has the times of the build.
 * A pulled image was not built here, so its id will do. Null: the engine does not have it. @throws if the engine fails
 */
export async function imageIdentity(engine: Engine, name: string, choice: IdentityChoice): Promise<string | null> {
  const docker = engine.withTimeout(answerTimeoutMs);
  const id = await imageId(docker, name);
  if (id === null) return null;
  const { RepoDigests, Metadata } = (await docker.getImage(id).inspect()) as Origin;
  // The containerd store gives each image a digest and a time, so nothing tells there that it was pulled.
  if ((RepoDigests ?? []).length > 0 && !(Date.parse(Metadata?.LastTagTime ?? '') > 0)) return id;
  const source = JSON.stringify({ filesOf: id, secrets: Object.keys(choice.secrets) });
  const known = notedFor(source);
  if (known !== null) return known;
  using folder = new PrivateFolder(tmpdir(), tmpdir());
  const archive = join(folder.path, 'image.tar');
  const saved = await engine.withTimeout(saveTimeoutMs).getImage(id).get();
  await pipeline(saved, createWriteStream(archive), { signal: AbortSignal.timeout(saveTimeoutMs) });
  const identity = await archiveIdentity(archive, choice);
  await noteSource(source, identity);
  return identity;
}

type Origin = Readonly<{ RepoDigests?: readonly string[] | null; Metadata?: Readonly<{ LastTagTime?: string }> }>;

/** The same for the image in an archive: how its containers start, and the contents of the files that count. @throws UsageError */
export async function archiveIdentity(path: string, { counts, secrets }: IdentityChoice): Promise<string> {
  const { config, layers } = await readArchive(path);
  const files: string[] = [];
  for (const [place, entries] of layers.entries())
    for await (const entry of entries()) {
      const { name, type, mode, size, linkname } = entry.header;
      const inside = posix.join('/', name);
      if (type === 'directory' || !counts(inside)) {
        entry.resume();
        continue;
      }
      const digest = createHash('sha256');
      if (size > textBytesMax) for await (const chunk of entry) digest.update(chunk as Buffer);
      else digest.update(withoutSecrets((await buffer(entry)).toString('latin1'), secrets));
      files.push(JSON.stringify([place, inside, mode, linkname ?? '', digest.digest('hex')]));
    }
  return hash('sha256', [withoutSecrets(JSON.stringify(imageSettings(config)), secrets), ...files.sort()].join('\n'));
}
