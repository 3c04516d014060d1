import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { orElse, UsageError } from '#foundation';

/**
 * Loads the npm package that a system's clients use to connect. Such drivers are not dependencies of Ballotproof. They are
 * looked for in the user's project first, and then where `import()` finds packages. pnpm keeps a project's packages from
 * those places.
 *
 * Call it when the module of a definition is loaded, so that a missing driver is reported before anything starts:
 *
 *     const { createConnection } = await loadDriver<typeof import('mariadb')>('mariadb');
 *
 * `wanted` may have a version, as in `mongodb@7.5.0`. It is only used in that report.
 *
 * @throws UsageError with the command that installs the driver
 */
export async function loadDriver<Driver>(wanted: string, project: string = process.cwd()): Promise<Driver> {
  const name = wanted.replace(/(?<=.)@.*/, '');
  const path = pathIn(project, name);
  try {
    const module = (await import(path === null ? name : pathToFileURL(path).href)) as object;
    // A CommonJS package's exports are the default export of its module.
    return ('default' in module ? module.default : module) as Driver;
  } catch (error) {
    if (!isMissing(error, name)) throw new UsageError(`the npm package ${name} failed to load`, { cause: error });
    throw new UsageError(`the clients need the npm package ${name}. Run "${installCommand(wanted)}".`);
  }
}

/** The file that the project would load; null: it has no such package, or the package supports only `import`. */
function pathIn(project: string, name: string): string | null {
  return orElse(() => createRequire(join(project, 'any.js')).resolve(name), null);
}

/** Whether the driver itself is missing, rather than one of its dependencies. */
function isMissing(error: unknown, name: string): boolean {
  if (!(error instanceof Error) || !('code' in error)) return false;
  return error.code === 'ERR_MODULE_NOT_FOUND' && error.message.includes(`'${name}'`);
}

/** The install command for the package manager that started this program. */
function installCommand(name: string): string {
  const [manager = 'npm'] = /^(?:pnpm|yarn)/.exec(process.env['npm_config_user_agent'] ?? '') ?? [];
  return `${manager} ${manager === 'npm' ? 'install' : 'add'} ${name}`;
}
