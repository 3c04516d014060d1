import { realpathSync } from 'node:fs';
import type { Command } from '#interfaces';
import { nodePlaces, packagesFolder, places } from '#simulator';

type Variables = Readonly<Record<string, string>>;

/** They tell where programs and libraries are. */
const passed = 'PATH LD_LIBRARY_PATH JAVA_HOME CLASSPATH PYTHONPATH PYTHONHOME NODE_PATH GEM_HOME GEM_PATH'.split(' ');
/** A longer variable moves the memory of a program, and with it the moments at which it collects garbage. */
const pathBytes = 2048;
/** The variable of the controller that holds, as JSON, the variables of nodes that run the version of an upgrade. */
export const upgradeVariable = 'BALLOTPROOF_UPGRADE';

/**
 * The variables of this process that every simulated node gets. PATH begins with the folders `first`. It has no links, because a simulation
 * has its own /run.
 */
export function passedVariables(first: readonly string[] = []): Variables {
  const packages = packagesFolder();
  const folders = [...first, ...(process.env['PATH'] ?? '').split(':')].flatMap((folder) => {
    try {
      const real = realpathSync(folder);
      return packages !== null && real.startsWith(`${packages}/`)
        ? places.packages + real.slice(packages.length)
        : real;
    } catch {
      return [];
    }
  });
  return { ...inherited(passed), PATH: [...new Set(folders)].join(':') };
}

/** All variables of a simulated node. Of those of the user it gets the ones that its command names, and `passedVariables`. */
export function nodeVariables(node: string, { args, env }: Command, isUpgraded = false): Variables {
  const named = Array.from(args.join(' ').matchAll(/\$\{?([A-Za-z_]\w*)/g), ([, name = '']) => name);
  const ofUpgrade = isUpgraded ? (JSON.parse(process.env[upgradeVariable] ?? '{}') as Variables) : {};
  const { PATH = '', ...others } = { ...inherited([...passed, ...named]), ...ofUpgrade };
  return {
    ...others,
    PATH: paddedPath(PATH),
    HOME: places.home,
    USER: 'ballotproof',
    TMPDIR: nodePlaces(node).temporary,
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    PYTHONDONTWRITEBYTECODE: '1',
    ...env,
  };
}

/** Gives a PATH the usual length. */
export function paddedPath(folders: string): string {
  const path = `${folders.replace(/:\/nowhere\/*$/, '')}:/nowhere`;
  return path.padEnd(Math.ceil(path.length / pathBytes) * pathBytes, '/');
}

function inherited(names: readonly string[]): Variables {
  return Object.fromEntries(
    Object.entries(process.env)
      .flatMap(([name, value = '']) => (names.includes(name) ? [[name, value]] : []))
      .toSorted(([one = ''], [other = '']) => (one < other ? -1 : 1)),
  );
}
