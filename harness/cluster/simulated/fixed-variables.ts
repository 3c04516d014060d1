import { realpathSync } from 'node:fs';
import { orElse } from '#foundation';
import type { Command } from '#interfaces';
import { clientsSender } from '#nemesis';
import { insidePath, nodePlaces, places, type UserFolders } from '#simulator';

type Variables = Readonly<Record<string, string>>;

/** They tell where programs and libraries are. */
const passed = 'PATH LD_LIBRARY_PATH JAVA_HOME CLASSPATH PYTHONPATH PYTHONHOME NODE_PATH GEM_HOME GEM_PATH'.split(' ');
/** A longer variable moves the memory of a program, and with it the moments at which it collects garbage. */
const pathBytes = 2048;
/** The variable of the controller that holds, as JSON, the variables of nodes that run the version of an upgrade. */
export const upgradeVariable = 'BALLOTPROOF_UPGRADE';

/**
 * The variables of this process that every simulated node gets, with the paths that programs see. PATH begins with the folders `first`. They
 * have no links, because a simulation has its own /run.
 */
export function passedVariables(folders: UserFolders, first: readonly string[] = []): Variables {
  const inside = (path: string): string | null => orElse(() => insidePath(realpathSync(path), folders), null);
  const { PATH = '', ...others } = inherited(passed);
  const path = [...first, ...PATH.split(':')].flatMap((folder) => inside(folder) ?? []);
  const list = (text: string): string =>
    text.replaceAll(/(?<=^|:)\/[^:*]*[^:*/]/g, (part) => {
      const moved = inside(part);
      return moved?.startsWith(`${places.root}/`) === true ? moved : part;
    });
  return {
    ...Object.fromEntries(Object.entries(others).map(([name, text]) => [name, list(text)])),
    PATH: [...new Set(path)].join(':'),
  };
}

/** All variables of the controller and its client programs. A definition may read any of the user's, but those of the account are fixed. */
export function controllerVariables({ PATH = '', ...others }: Variables): Variables {
  const isOwn = (name: string): boolean => !passed.includes(name) && !/^(?:LC_|LANGUAGE$|(?:OLD)?PWD$)/.test(name);
  const own = inherited(Object.keys(process.env).filter(isOwn));
  return { ...own, ...others, ...accountVariables(clientsSender, PATH), LOGNAME: 'ballotproof' };
}

/** The user's variables that the text of a definition names, as `$NAME` or `env.NAME`, unless a simulation fixes or passes them anyway. */
export function namedVariables(text: string): Variables {
  const fixed = [...passed, ...Object.keys(accountVariables('', '')), 'PWD', 'LOGNAME'];
  const names = Array.from(text.matchAll(/(?:\$\{?|\benv(?:\.|\[["']))([A-Za-z_]\w*)/g), ([, name = '']) => name);
  return inherited(names.filter((name) => !fixed.includes(name)));
}

/** All variables of a simulated node. Of those of the user it gets the ones that its command names, and `passedVariables`. */
export function nodeVariables(node: string, { args, env }: Command, isUpgraded = false): Variables {
  const named = Array.from(args.join(' ').matchAll(/\$\{?([A-Za-z_]\w*)/g), ([, name = '']) => name);
  const ofUpgrade = isUpgraded ? (JSON.parse(process.env[upgradeVariable] ?? '{}') as Variables) : {};
  const { PATH = '', ...others } = { ...inherited([...passed, ...named]), ...ofUpgrade };
  return { ...others, ...accountVariables(node, PATH), ...env };
}

function accountVariables(host: string, path: string): Variables {
  return {
    PATH: paddedPath(path),
    HOME: places.home,
    USER: 'ballotproof',
    TMPDIR: nodePlaces(host).temporary,
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    PYTHONDONTWRITEBYTECODE: '1',
  };
}

/** Gives a PATH the usual length. */
function paddedPath(folders: string): string {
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
