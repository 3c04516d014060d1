import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from '#foundation';

/**
 * Help texts and errors name example files by their path in a checkout (`examples/grid-2x3.json`). In an installed package this
 * function replaces them by paths relative to the working directory, so that a pasted example works.
 */
export function withShippedFiles(text: string, directory: string = process.cwd()): string {
  const toPackage = relative(directory, fileURLToPath(packageRoot));
  return text.replaceAll(/(?<![\w/.-])(?:examples|testdata)\/[\w./-]*\w/g, (path) => join(toPackage, path));
}
