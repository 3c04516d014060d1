import { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import { refusalStatus } from './engine.ts';

/** A file of an image's context. */
export type ContextFile = Readonly<{ name: string; content: Buffer; mode?: number }>;

const printedLinesMax = 5;

/** Builds an image. Returns null, or the engine's error message. The same files give the same layers. */
export async function buildImage(
  docker: Docker,
  files: readonly ContextFile[],
  options: Docker.ImageBuildOptions,
): Promise<string | null> {
  const context = pack();
  const mtime = new Date(0);
  for (const { content, ...entry } of files) context.entry({ ...entry, mtime }, content);
  context.finalize();
  const progress = await docker.buildImage(Readable.from(context), { ...options, rm: true, forcerm: true });
  return buildComplaint(docker, progress);
}

/** A line of the build's progress. `error` is deprecated in favour of `errorDetail`. */
type BuildEvent = Readonly<{ stream?: string; error?: string; errorDetail?: Readonly<{ message?: string }> }>;

/** Follows a build to its end; null when it succeeded, else its error with the end of its output. */
async function buildComplaint(docker: Docker, progress: NodeJS.ReadableStream): Promise<string | null> {
  const printed: string[] = [];
  const errors: string[] = [];
  await new Promise<void>((resolve, reject) => {
    docker.modem.followProgress(
      progress,
      (failure: Error | null) => (failure === null ? resolve() : reject(failure)),
      ({ stream, error, errorDetail }: BuildEvent) => {
        if (stream !== undefined) printed.push(stream);
        const message = errorDetail?.message ?? error;
        if (message !== undefined) errors.push(message);
      },
    );
  });
  if (errors.length === 0) return null;
  const tail = printed.join('').trim().split('\n').slice(-printedLinesMax).join(' | ');
  return `${errors.join(' ')} (${tail})`;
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
