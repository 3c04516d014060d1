/** A command such as `npm start` does not say what it will run. So the processes of a node are asked, once it is ready. */

import { readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { fileTextOrNull, orElse, readProcessStat } from '#foundation';
import type { RunningCode } from '#interfaces';
import { openPaths } from '../node-processes.ts';
import { listeningPorts } from './listening-ports.ts';
import { listsScripts, loadedScripts } from './loaded-scripts.ts';
import { type SeenServer, serverWords } from './server-words.ts';

/** Only these run the code of a module or a folder that they are given. */
const interpreter = /^(?:node|bun|deno|python|pypy|ruby|php|perl|lua|java|dotnet|beam)/;
const searchPath = /^(?:PYTHONPATH|NODE_PATH|CLASSPATH|LUA_C?PATH|PERL5?LIB|RUBYLIB|ERL_LIBS)=/;

/**
 * `pids`: all processes of a node. `directory`: its own, whose files belong to no build; null: it is a container, whose paths are not those of
 * this machine. Returns null if the system does not show the processes.
 */
export function runningCode(pids: readonly number[], directory: string | null): RunningCode | null {
  const parents = pids.map((pid) => readProcessStat(pid)?.parentPid);
  const leaves = pids.filter((pid) => !parents.includes(pid));
  // A process that has started others and serves nobody is only a launcher.
  const listening = pids.length > 1 ? pids.filter((pid) => (listeningPorts([pid], pid)?.length ?? 0) > 0) : [];
  const servers = (listening.length > 0 ? listening : leaves).flatMap(
    (pid) => processOf(pid, directory === null) ?? [],
  );
  if (servers.length === 0) return null;
  const words = serverWords(servers, { isInImage: directory === null });
  const title = servers.some((server) => server.words === null) && { hasTitle: true as const };
  if (directory === null) return { started: [], loaded: [], words, ...title };
  const helpers = leaves.filter((pid) => listening.length > 0 && !listening.includes(pid));
  const ofServers = servers.map(filesOf);
  const ofHelpers = helpers.flatMap((pid) => processOf(pid, false) ?? []).map(filesOf);
  const own = `${orElse(() => realpathSync(directory), directory)}/`;
  const ofBuild = (paths: readonly string[]): readonly string[] =>
    [...new Set(paths)].filter((path) => !path.startsWith(own));
  return {
    started: ofBuild(ofServers.flatMap(({ named }) => named)),
    loaded: ofBuild([...ofServers, ...ofHelpers].flatMap(({ named, loaded }) => [...named, ...loaded])),
    words: servers.some(({ program }) => program.startsWith(own)) ? null : words,
    ...title,
  };
}

type SeenProcess = SeenServer & Readonly<{ pid: number }>;

/** The user of a container may be another one, whose processes show only their arguments. */
function processOf(pid: number, isInImage: boolean): SeenProcess | null {
  const [title = '', ...words] = (fileTextOrNull(`/proc/${pid}/cmdline`) ?? '').replace(/\0$/, '').split('\0');
  const hasTitle = words.every((word) => word === '') && (words.length > 0 || title.includes(' '));
  const program = orElse(
    () => readlinkSync(`/proc/${pid}/exe`),
    isInImage && title !== '' ? basename(hasTitle ? '' : title) : null,
  );
  const folder = orElse(() => readlinkSync(`/proc/${pid}/cwd`), '/');
  return program === null ? null : { pid, program, folder, words: hasTitle ? null : words };
}

/** `named`: its program, and the files and folders that its arguments stand for. */
function filesOf({
  pid,
  program,
  folder,
  words,
}: SeenProcess): Readonly<Record<'named' | 'loaded', readonly string[]>> {
  const textOf = (name: string): string => fileTextOrNull(`/proc/${pid}/${name}`) ?? '';
  const isInterpreter = interpreter.test(basename(program));
  const variables = isInterpreter
    ? textOf('environ')
        .split('\0')
        .filter((one) => searchPath.test(one))
    : [];
  const names = [...(words ?? []), ...variables].flatMap((word) => word.split(/[:=]/)).filter((name) => name !== '');
  const modules = isInterpreter ? names.flatMap((name) => modulePaths(name)) : [];
  const named = [...names, ...modules]
    .flatMap((name) => orElse(() => [realpathSync(resolve(folder, name))], []))
    .filter((path) => isInterpreter || orElse(() => statSync(path).isFile(), false));
  const mapped = Array.from(textOf('maps').matchAll(/^\S+ ..x. [^/]*(\/.*)$/gm), ([, path = '']) => path);
  const archives = [...openPaths(pid).values()].filter((path) => path.endsWith('.jar'));
  const scripts = isInterpreter && (words === null || listsScripts()) ? loadedScripts(pid) : [];
  return { named: [program, ...named], loaded: [...mapped, ...archives, ...scripts] };
}

function modulePaths(name: string): readonly string[] {
  return ['.py', '.js', '.rb', '.class', '/__main__.py'].map((ending) => `${name.replaceAll('.', '/')}${ending}`);
}
