import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { ContextFile } from './build-image.ts';

/**
 * The files of a folder with a Dockerfile, except those in its `.dockerignore`, `.git`, and the contents of `leftOut`. Run files would
 * change the image with each run.
 */
export async function contextFolder(folder: string, leftOut: string): Promise<readonly ContextFile[]> {
  const isIgnored = ignoredBy(await readFile(join(folder, '.dockerignore'), 'utf8').catch(() => ''));
  const runs = relative(resolve(folder), resolve(leftOut));
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)));
  const leftOutFolders = ['.git', runs, ...runsAmong(files)];
  const names = files
    .filter((name) => name === 'Dockerfile' || !(isIgnored(name) || leftOutFolders.some((other) => isIn(name, other))))
    .toSorted();
  return Promise.all(
    names.map(async (name) => ({
      name,
      content: await readFile(join(folder, name)),
      mode: (await stat(join(folder, name))).mode & 0o777,
    })),
  );
}

/** Finds run folders, because the Dockerfile's folder may also be where runs are written, such as `store`. */
function runsAmong(files: readonly string[]): readonly string[] {
  const all = new Set(files);
  return files
    .filter((name) => basename(name) === 'plan.json' && all.has(join(dirname(name), 'history.jsonl')))
    .map((name) => dirname(name));
}

function isIn(name: string, folder: string): boolean {
  return folder !== '' && (name === folder || name.startsWith(`${folder}/`));
}

/** Applies the lines of a `.dockerignore`. The last matching line wins. */
export function ignoredBy(text: string): (name: string) => boolean {
  const rules = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => ({ isIgnored: !line.startsWith('!'), pattern: patternOf(line.replace(/^!/, '')) }));
  return (name) => rules.findLast(({ pattern }) => pattern.test(name))?.isIgnored ?? false;
}

/** Matches a path, and everything below it. */
function patternOf(glob: string): RegExp {
  const steps = glob
    .replace(/^\.?\/+/, '')
    .replace(/\/+$/, '')
    .split('/');
  const source = steps
    .map((step, place) => {
      const isLast = place === steps.length - 1;
      if (step === '**') return isLast ? '.*' : '(?:.*/)?';
      const text = step
        .replaceAll(/[.+^${}()|[\]\\]/g, '\\$&')
        .replaceAll(/\*+/g, '[^/]*')
        .replaceAll('?', '[^/]');
      return isLast ? text : `${text}/`;
    })
    .join('');
  return new RegExp(`^${source}(?:/|$)`);
}
