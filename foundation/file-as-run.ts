import { existsSync, readFileSync } from 'node:fs';

const isCompiled = import.meta.url.endsWith('.js');
let startsFromBundles = false;

/** The root of the program's files: the checkout, or `dist`, where each bundle is named after its entry source file. */
export const programRoot: URL = new URL('..', import.meta.url);

/** The directory of package.json, examples and documents. */
export const packageRoot: URL = isCompiled ? new URL('..', programRoot) : programRoot;

/** The version of Ballotproof. It is only printed: stored files have their own version numbers. */
export function packageVersion(): string {
  const { version } = JSON.parse(readFileSync(new URL('package.json', packageRoot), 'utf8')) as { version: string };
  return version;
}

/** Whether this is a checkout, where `npm run` knows the project's scripts. An installed package has none. */
export function isCheckout(): boolean {
  return existsSync(new URL('dev/scripts', packageRoot));
}

/**
 * The file name with which a thread, a child process or a container runs a module. Without a bundle, the TypeScript
 * source runs directly.
 *
 * ```ts
 * console.log(fileAsRun('checker/check-worker.ts')); // → checker/check-worker.ts
 * ```
 */
export function fileAsRun(source: `${string}.ts`): string {
  return isCompiled ? source.replace(/\.ts$/, '.js') : source;
}

/** The file to run for `source`, a path relative to the project root. `source` must be an entry in `dev/scripts/bundle.mjs`. */
export function moduleUrl(source: `${string}.ts`): URL {
  // An `index.ts` is imported and not started, and shares its classes with the caller.
  if (startsFromBundles && !source.endsWith('/index.ts')) return new URL(`dist/${source.slice(0, -3)}.js`, packageRoot);
  return new URL(fileAsRun(source), programRoot);
}

/** For tests, which import the sources: lets `moduleUrl` name the bundles, because a thread needs seconds to load its sources. */
export function startFromBundles(): void {
  startsFromBundles = true;
}
