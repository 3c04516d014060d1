import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { type Pack, pack } from 'tar-stream';
import { refusalStatus } from './engine.ts';
import { failureLines } from './failure-lines.ts';

/** A file of an image's context. */
export type ContextFile = Readonly<{
  name: string;
  content: Buffer;
  mode?: number;
  type?: 'symlink' | 'directory';
  linkname?: string;
}>;

/** Why a build failed: the engine's error, and the last lines that the failed step printed. */
export type BuildComplaint = Readonly<{ error: string; output: readonly string[] }>;

/**
 * Builds one of Ballotproof's own images through the engine's API, so that it needs no `docker` command. Null when it succeeded. The same
 * files give the same layers.
 */
export async function buildImage(
  docker: Docker,
  files: Iterable<ContextFile> | AsyncIterable<ContextFile>,
  options: Docker.ImageBuildOptions,
): Promise<BuildComplaint | null> {
  const context = pack();
  const packed = packFiles(context, files);
  try {
    const built = docker.buildImage(Readable.from(context), { ...options, rm: true, forcerm: true }).then(complaintIn);
    return await Promise.race([built, packed.then(() => built)]);
  } finally {
    options.abortSignal?.throwIfAborted();
  }
}

/** Adds each file when the previous one has been read, so that a large context is never in memory. */
async function packFiles(context: Pack, files: Iterable<ContextFile> | AsyncIterable<ContextFile>): Promise<void> {
  const mtime = new Date(0);
  try {
    for await (const { content, ...entry } of files) {
      await new Promise((resolve) => context.entry({ ...entry, mtime }, content, resolve));
    }
  } finally {
    context.finalize();
  }
}

/** A line of the build's progress. `error` is deprecated in favour of `errorDetail`. */
type BuildEvent = Readonly<{ stream?: string; error?: string; errorDetail?: Readonly<{ message?: string }> }>;

/** Follows a build to its end. */
async function complaintIn(progress: NodeJS.ReadableStream): Promise<BuildComplaint | null> {
  const events = (await text(progress)).split('\n').filter((line) => line.trim() !== '');
  const parsed = events.map((line) => JSON.parse(line) as BuildEvent);
  const errors = parsed.flatMap(({ error, errorDetail }) => errorDetail?.message ?? error ?? []);
  if (errors.length === 0) return null;
  return { error: errors.join(' '), output: failureLines(parsed.map(({ stream }) => stream ?? '').join('')) };
}

/** Null when the engine has no such image. */
export async function imageId(docker: Docker, name: string): Promise<string | null> {
  try {
    return (await docker.getImage(name).inspect()).Id;
  } catch (error) {
    if (refusalStatus(error) === 404) return null;
    throw error;
  }
}
