import { readdirSync, readFileSync } from 'node:fs';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { orElse } from '#foundation';
import {
  command,
  filesOfCommand,
  isConfiguration,
  isFolder,
  isProgram,
  output,
  realPathOrNull,
  type Word,
  withImports,
  wordsIn,
} from './program-files.ts';

/** The beginning of a program's path whose end only the shell knows, such as `app-*.jar` or `./kv-$ARCH`. */
const openPath =
  /[\w./-]*\*(?=\.(?:[jw]ar|dll|so|wasm|[cm]?js|py)\b)|\.\.?\/[\w./-]*\$(?!\S*\.(?:log|pid|sock|txt)\b)/g;
const comment = /(?<=^|\s)#.*/g;
/** The texts before a folder whose code runs: an interpreter with its flags, or a search path. */
const beforeCode = [
  /(?<!\s-[\w-]+ +)\b(?:node|tsx|python[\d.]*|ruby|php|perl|lua)(?: +(?:-[WXr]|--require|--import) +\S+| +-[\w=-]+)* +["']?$/,
  /\b(?:LD_LIBRARY_PATH|PYTHONPATH|NODE_PATH|CLASSPATH|LUA_C?PATH|GEM_PATH|PERL5?LIB|RUBYLIB|ERL_LIBS)=[^\s;&|]*$/,
  /\s(?:-cp|-classpath|--class-path|--module-path|--app-dir|-pa)[ =]*[^\s;&|]*$/,
];
const moduleEndings = ['.py', '.js', '.rb', '.class'];

/**
 * The words of a shell script that runs in `folder`, each with the file that it stands for: the first word of a command is looked up on the
 * PATH, and a name such as `app` or `pkg.server` is a module. They are followed by the files that those programs load without being told.
 * `definition` is not one of those.
 */
export function startedWords(script: string, folder: string, definition: string): readonly Word[] {
  const text = script
    .replaceAll(comment, '')
    .replaceAll(output, ' ')
    .replaceAll(/\$PWD\b|\$\{PWD\}|\$\(pwd\)/g, '.')
    .replaceAll(openPath, (start) => `${dirname(start)} ${start}`);
  const named = wordsIn(text, folder);
  const starts = new Set(
    [...text.matchAll(command)].map(({ index, 0: all, 1: name = '' }) => index + all.length - name.length),
  );
  const added = /\bPATH\b/.test(text) ? named.flatMap(({ path }) => (path !== null && isFolder(path) ? path : [])) : [];
  const places = [...added, ...(process.env['PATH'] ?? '').split(delimiter).map((place) => resolve(folder, place))];
  const isCommand = ({ text: word, index }: Word): boolean => starts.has(index) && /^\w[^/]*$/.test(word);
  const words = named.map((word): Word => {
    if (word.path !== null && !isCommand(word))
      return { ...word, isData: isFolder(word.path) && !runsFolder(text, word) };
    const candidates = isCommand(word)
      ? places.map((place) => join(place, word.text))
      : moduleEndings.map((ending) => join(folder, `${word.text.replaceAll('.', '/')}${ending}`));
    const found = candidates.find(isProgram);
    return { ...word, path: found === undefined ? null : realPathOrNull(found) };
  });
  const paths = words.flatMap(({ path }) => path ?? []);
  const unnamed = [...new Set(paths)].filter(isProgram).flatMap((program) => loadedBy(program, folder, definition));
  const loaded = withImports([...paths, ...unnamed], folder).filter((path) => !paths.includes(path));
  return [...words, ...loaded.map((path) => ({ text: basename(path), path, index: text.length }))];
}

/** Whether a script, with the words that `startedWords` has added, runs the code of a folder that it names. */
function runsFolder(script: string, { text, index }: Pick<Word, 'text' | 'index'>): boolean {
  const [before, after] = [script.slice(0, index), script.slice(index + text.length)];
  return after.search(openPath) === 1 || after.startsWith('*') || beforeCode.some((one) => one.test(before));
}

/** The files that a shell script starts, or the files of configuration in `folder` whose names are in any other program. */
function loadedBy(program: string, folder: string, definition: string): readonly string[] {
  const bytes = orElse(() => readFileSync(program), Buffer.alloc(0));
  if (/^#!.*\b(?:ba|da)?sh\b/.test(bytes.toString('latin1', 0, 80)))
    return filesOfCommand(bytes.toString().replaceAll(/^\s*#.*/gm, ''), folder).filter((path) => !isFolder(path));
  return orElse(() => readdirSync(folder), [])
    .filter((name) => name !== basename(definition) && isConfiguration(join(folder, name)) && bytes.includes(name))
    .map((name) => join(folder, name));
}
