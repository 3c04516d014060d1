import { spawnSync } from 'node:child_process';
import module from 'node:module';
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { moduleUrl, orElse, UsageError } from '#foundation';
import { textOf } from './clients/session-endpoint.ts';
import type { SystemDefinition } from './definition.ts';
import { checkedDefinition } from './schema/checked-definition.ts';

/** A definition may import these, even if the package is not installed beside it. */
const ownModules: ReadonlyMap<string, `${string}.ts`> = new Map([
  ['ballotproof/system', 'definitions/index.ts'],
  ['ballotproof/run', 'api/run/index.ts'],
] as const);

/**
 * The definition that a TypeScript or JavaScript module exports.
 * @throws UsageError that names the file, and the line if it is known
 */
export async function moduleDefinition(path: string): Promise<SystemDefinition> {
  const file = resolve(path);
  const { definition } = await imported(path, file);
  return checkedDefinition(definition, path, dirname(file));
}

async function imported(path: string, file: string): Promise<Readonly<{ definition: unknown }>> {
  const hooks = (module as Partial<typeof module>).registerHooks?.({
    resolve: (specifier, context, next) => {
      const own = ownModules.get(specifier);
      return own === undefined ? next(specifier, context) : { url: moduleUrl(own).href, shortCircuit: true };
    },
  });
  if (hooks === undefined) resolveOnNode20(file);
  try {
    const { default: definition } = (await import(pathToFileURL(file).href)) as Readonly<{ default?: unknown }>;
    return { definition };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const isUnread = error instanceof Error && 'code' in error && error.code === 'ERR_UNKNOWN_FILE_EXTENSION';
    const why = isUnread
      ? `Node ${process.versions.node} cannot load TypeScript; use Node 22.18 or newer, or write the definition in JavaScript (.mjs).`
      : textOf(error);
    throw new UsageError(`${path}${lineIn(file, error)}: ${why}`, { cause: isUnread ? undefined : error });
  } finally {
    hooks?.deregister();
  }
}

/** Node 20 has only hooks that start a thread, so they are used only if the package is not installed beside the file. */
function resolveOnNode20(file: string): void {
  if (orElse(() => module.createRequire(file).resolve('ballotproof/package.json'), null) !== null) return;
  const urls = Object.fromEntries([...ownModules].map(([name, own]) => [name, moduleUrl(own).href]));
  const hook = `const urls = new Map(Object.entries(${JSON.stringify(urls)}));
    export const resolve = (name, context, next) => next(urls.get(name) ?? name, context);`;
  module.register(`data:text/javascript,${encodeURIComponent(hook)}`);
}

/** `:12` when the error comes from line 12 of the file. Only `node --check` reports the location of an error in JavaScript. */
function lineIn(file: string, error: unknown): string {
  if (!(error instanceof Error)) return '';
  const options = { encoding: 'utf8', timeout: checkTimeoutMs } as const;
  const text = `${error.stack} ${error instanceof SyntaxError ? spawnSync(process.execPath, ['--check', file], options).stderr : ''}`;
  const after = text.split(file).find((part) => /^:\d/.test(part)) ?? '';
  return /^:\d+/.exec(after)?.[0] ?? '';
}

const checkTimeoutMs = 10_000;
