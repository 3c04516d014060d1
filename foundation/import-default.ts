import { spawnSync } from 'node:child_process';
import module from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { errorMessage } from './error-line.ts';
import { moduleUrl } from './file-as-run.ts';
import { UsageError } from './operating-error.ts';
import { orElse } from './or-else.ts';

/** A user's module may import these, even if the package is not installed beside it. */
const ownModules: ReadonlyMap<string, `${string}.ts`> = new Map([
  ['ballotproof/system', 'definitions/index.ts'],
  ['ballotproof/run', 'api/run/index.ts'],
  ['ballotproof/checker', 'checker/index.ts'],
] as const);

/**
 * Imports a user's TypeScript or JavaScript module. The default export is wrapped, so that a promise is not awaited. `what` names
 * the content in errors, such as `definition`.
 * @throws UsageError that names the file, and the line if it is known
 */
export async function importDefault(path: string, what: string): Promise<Readonly<{ exported: unknown }>> {
  const file = resolve(path);
  const hooks = (module as Partial<typeof module>).registerHooks?.({
    resolve: (specifier, context, next) => {
      const own = ownModules.get(specifier);
      return own === undefined ? next(specifier, context) : { url: moduleUrl(own).href, shortCircuit: true };
    },
  });
  if (hooks === undefined) resolveOnNode20(file);
  try {
    const { default: exported } = (await import(pathToFileURL(file).href)) as Readonly<{ default?: unknown }>;
    return { exported };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const isUnread = error instanceof Error && 'code' in error && error.code === 'ERR_UNKNOWN_FILE_EXTENSION';
    const why = isUnread
      ? `Node ${process.versions.node} cannot load TypeScript; use Node 22.18 or newer, or write the ${what} in JavaScript (.mjs).`
      : errorMessage(error);
    throw new UsageError(`${placeOfError(path, error)}: ${why}`, { cause: isUnread ? undefined : error });
  } finally {
    hooks?.deregister();
  }
}

/** `path:12` when the error comes from line 12 of the module, else `path`. Only `node --check` reports the line of a syntax error. */
export function placeOfError(path: string, error: unknown): string {
  if (!(error instanceof Error)) return path;
  const file = resolve(path);
  const options = { encoding: 'utf8', timeout: checkTimeoutMs } as const;
  const text = `${error.stack} ${error instanceof SyntaxError ? spawnSync(process.execPath, ['--check', file], options).stderr : ''}`;
  const after = text.split(file).find((part) => /^:\d/.test(part)) ?? '';
  return path + (/^:\d+/.exec(after)?.[0] ?? '');
}

/** Node 20 has only hooks that start a thread, so they are used only if the package is not installed beside the file. */
function resolveOnNode20(file: string): void {
  if (orElse(() => module.createRequire(file).resolve('ballotproof/package.json'), null) !== null) return;
  const urls = Object.fromEntries([...ownModules].map(([name, own]) => [name, moduleUrl(own).href]));
  const hook = `const urls = new Map(Object.entries(${JSON.stringify(urls)}));
    export const resolve = (name, context, next) => next(urls.get(name) ?? name, context);`;
  module.register(`data:text/javascript,${encodeURIComponent(hook)}`);
}

const checkTimeoutMs = 10_000;
