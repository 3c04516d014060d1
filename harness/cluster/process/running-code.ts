/** A command such as `npm start` does not say what it will run. So the processes of a node are asked, once it is ready. */

import { hash } from 'node:crypto';
import { readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { fileTextOrNull, orElse, readProcessStat } from '#foundation';
import type { RunningCode } from '#interfaces';
import { openPaths } from '../node-processes.ts';
import { listeningPorts } from './listening-ports.ts';

/** Only these run the code of a module or a folder that they are given. */
const interpreter = /^(?:node|bun|deno|python|pypy|ruby|php|perl|lua|java|dotnet|beam)/;
const searchPath = /^(?:PYTHONPATH|NODE_PATH|CLASSPATH|LUA_C?PATH|PERL5?LIB|RUBYLIB|ERL_LIBS)=/;
/** The paths, ports and addresses that change from run to run. */
const ofOneRun = /[^\s=,]*\/|\b\d{5}\b|\b\d+(?:\.\d+){3}\b/g;
/** The arguments may have a secret, which so few digits do not give away. */
const hashLength = 4;

/** `pids`: all processes of a node. `directory`: its own, whose files belong to no build. Null: the system does not show them. */
export function runningCode(pids: readonly number[], directory: string): RunningCode | null {
  const parents = pids.map((pid) => readProcessStat(pid)?.parentPid);
  const leaves = pids.filter((pid) => !parents.includes(pid));
  // A process that has started others and serves nobody is only a launcher.
  const listening = pids.length > 1 ? pids.filter((pid) => (listeningPorts([pid])?.length ?? 0) > 0) : [];
  const servers = (listening.length > 0 ? listening : leaves).flatMap((pid) => processOf(pid) ?? []);
  const others = leaves.flatMap((pid) => processOf(pid) ?? []);
  if (servers.length === 0) return null;
  const own = `${orElse(() => realpathSync(directory), directory)}/`;
  const ofBuild = (paths: readonly string[]): readonly string[] =>
    [...new Set(paths)].filter((path) => !path.startsWith(own));
  const isHidden = servers.some(({ words, program }) => words === null || program.startsWith(own));
  const lines = new Set(servers.map(({ words }) => (words ?? []).join(' ').replaceAll(ofOneRun, '')));
  return {
    started: ofBuild(servers.flatMap(({ program, named }) => [program, ...named])),
    loaded: ofBuild([...servers, ...others].flatMap(({ program, named, loaded }) => [program, ...named, ...loaded])),
    words: isHidden ? null : hash('sha256', [...lines].toSorted().join('\n')).slice(0, hashLength),
  };
}

/** `words`: its arguments; null: it has overwritten them with a title. `named`: the files and folders that they stand for. */
type SeenProcess = Readonly<
  { program: string; words: readonly string[] | null } & Record<'named' | 'loaded', readonly string[]>
>;

function processOf(pid: number): SeenProcess | null {
  const textOf = (name: string): string => fileTextOrNull(`/proc/${pid}/${name}`) ?? '';
  const program = orElse(() => readlinkSync(`/proc/${pid}/exe`), null);
  if (program === null) return null;
  const folder = orElse(() => readlinkSync(`/proc/${pid}/cwd`), '/');
  const [title = '', ...words] = textOf('cmdline').replace(/\0$/, '').split('\0');
  const hasTitle = words.every((word) => word === '') && (words.length > 0 || title.includes(' '));
  const isInterpreter = interpreter.test(basename(program));
  const variables = isInterpreter
    ? textOf('environ')
        .split('\0')
        .filter((one) => searchPath.test(one))
    : [];
  const names = [...words, ...variables].flatMap((word) => word.split(/[:=]/)).filter((name) => name !== '');
  const modules = isInterpreter ? names.flatMap((name) => modulePaths(name)) : [];
  const named = [...names, ...modules]
    .flatMap((name) => orElse(() => [realpathSync(resolve(folder, name))], []))
    .filter((path) => isInterpreter || orElse(() => statSync(path).isFile(), false));
  const mapped = Array.from(textOf('maps').matchAll(/^\S+ ..x. [^/]*(\/.*)$/gm), ([, path = '']) => path);
  const archives = [...openPaths(pid).values()].filter((path) => path.endsWith('.jar'));
  return { program, words: hasTitle ? null : words, named, loaded: [...mapped, ...archives] };
}

function modulePaths(name: string): readonly string[] {
  return ['.py', '.js', '.rb', '.class', '/__main__.py'].map((ending) => `${name.replaceAll('.', '/')}${ending}`);
}
