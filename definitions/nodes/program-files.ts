/** Nobody sees which files real nodes read. These are guessed from names, so that logs, data and other stray files stay out. */
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, delimiter, dirname, extname, join, resolve } from 'node:path';
import { fileTextOrNull, orElse } from '#foundation';

/**
 * `path`: the real path that it names; null: it names none. `index`: where it begins in its script. `isData`: it is a folder, and nothing
 * says that code in it runs (default: false).
 */
export type Word = Readonly<{ text: string; path: string | null; index: number; isData?: boolean }>;

const script = /\.(?:[cm]?[jt]s|py|rb|php|pl|lua|sh|bash)$/;
const code =
  /\.(?:c|cc|cpp|h|hpp|go|rs|zig|java|kt|scala|clj|cs|exs?|erl|hs|ml|sql|jar|class|dll|so|wasm)$|\/(?:go\.(?:mod|sum)|Cargo\.(?:toml|lock)|package(?:-lock)?\.json|pom\.xml|requirements\.txt|Makefile)$/;
const configuration = /\.(?:conf|cnf|cfg|ini|toml|ya?ml|json|xml|properties|tmpl|template)$/;
/** The first word of each shell command. */
export const command: RegExp =
  /(?:^|[;&|({]|[[,]"|-c ['"])\s*(?:(?:then|do|else|exec|env|nice|nohup|setsid|\w+=\S*) +)*([\w.+-]+)/gm;
/** These find the sources by themselves. */
const buildTool = /\b(?:(?:go|cargo|dotnet) run|npm|pnpm|yarn|mvn|gradlew?|mix|make|python[\d.]* -m) /g;
export const output: RegExp = /(?<![=-])>>? *[\w./-]+/g;

/** The programs, configuration files and folders that a shell command names, and the programs that it finds on the PATH. */
export function filesOfCommand(text: string, folder: string, usesPath: boolean = true): readonly string[] {
  const words = wordsIn(text.replaceAll(output, ' ').replaceAll(buildTool, '$& . '), folder);
  const named = words.flatMap(({ text: word, path }) => {
    if (path === null) return [];
    return (isFolder(path) ? !word.startsWith('/') : isProgram(path) || configuration.test(path)) ? path : [];
  });
  const places = [...words.flatMap(({ path }) => path ?? []), ...(process.env['PATH'] ?? '').split(delimiter)];
  const installed = [...(usesPath ? text.matchAll(command) : [])].flatMap(
    ([, name = '']) => places.map((place) => join(place, name)).find(isProgram) ?? [],
  );
  return [...named, ...installed];
}

/** Relative paths begin at `start`, until the text changes the folder. */
export function wordsIn(script: string, start: string): readonly Word[] {
  let folder = start;
  return [...script.matchAll(/\bcd +(?:'([^']*)'|([^\s;&|]+))|[\p{L}\d_./+@-]+/gu)].flatMap((found) => {
    const [text, quoted, bare] = found;
    const next = quoted ?? bare;
    if (next !== undefined) folder = resolve(folder, next);
    if (next !== undefined || ['exec', 'exit'].includes(text)) return [];
    return { text, path: realPathOrNull(resolve(folder, text)), index: found.index };
  });
}

/** The real paths of `files` that exist, and of the programs that the scripts among them import or start. `root`: the project's folder. */
export function withImports(files: readonly string[], root: string): readonly string[] {
  const real = (path: string): readonly string[] => orElse(() => [realpathSync(path)], []);
  const all = new Set(files.flatMap(real));
  for (const path of all) {
    if (!script.test(path) || path.includes('/node_modules/')) continue;
    const text = (fileTextOrNull(path) ?? '').replaceAll(/^\s*(?:#|\/\/).*/gm, '');
    const started = /\.(?:ba)?sh$/.test(path) ? filesOfCommand(text, root).filter((one) => !isFolder(one)) : [];
    const imported = [dirname(path), root].flatMap((from) =>
      importsIn(text, extname(path)).map((to) => join(from, to)),
    );
    for (const found of [...started, ...imported.filter(isProgram)].flatMap(real)) all.add(found);
  }
  return [...all];
}

/** Whether an entry of a folder may be a part of a build. */
export function isSource(path: string): boolean {
  if (/^(?:\..*|node_modules|target|venv|store)$/.test(basename(path))) return false;
  if (!isFolder(path)) return isProgram(path) || /\.(?:conf|cnf|cfg|ini|toml|properties)$/.test(path);
  return !isResults(path);
}

/** A store ignores itself in Git, and has runs with their plans. */
export function isResults(folder: string): boolean {
  return fileTextOrNull(join(folder, '.gitignore')) === '*\n' || existsSync(join(folder, 'plan.json'));
}

/** Whether a file is a program, a source or an image, or a folder has one. */
export function holdsCode(path: string): boolean {
  const isCode = (file: string): boolean => isProgram(file) || /\.(?:tar|pyc|beam)$|\/Dockerfile$/.test(file);
  for (const file of isFolder(path) ? filesBelow(path) : [path]) if (isCode(file)) return true;
  return false;
}

/** The files of configuration below a folder. */
export function configurationIn(folder: string): readonly string[] {
  return [...filesBelow(folder)].filter(isConfiguration);
}

export function isConfiguration(path: string): boolean {
  return configuration.test(path) && !code.test(path);
}

export function realPathOrNull(path: string): string | null {
  return orElse(() => realpathSync(path), null);
}

function* filesBelow(folder: string): Generator<string> {
  for (const entry of orElse(() => readdirSync(folder, { withFileTypes: true }), [])) {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) yield path;
    else if (isSource(path)) yield* filesBelow(path);
  }
}

export function isFolder(path: string): boolean {
  return orElse(() => statSync(path).isDirectory(), false);
}

/** The relative paths that the words of a script may stand for. */
function importsIn(text: string, extension: string): readonly string[] {
  const paths = (text.match(/[\p{L}\w./@+-]+/gu) ?? []).filter((word) => word.includes('/') || script.test(word));
  const modules = [...text.matchAll(/^\s*(?:from +(\S+) +)?(?:import|require\w*) +\(?([\w.,'" ]+)/gm)].flatMap(
    ([, from = '', names = '']) => [from, ...(names.match(/[\w.]+/g) ?? []).map((name) => `${from}.${name}`)],
  );
  return [...new Set([...paths, ...modules.map((name) => name.replaceAll('.', '/'))])].flatMap((name) => [
    name,
    ...['', '/index', '/__init__'].map((inside) => `${name.replace(/\.js$/, '')}${inside}${extension}`),
  ]);
}

export function isProgram(path: string): boolean {
  const status = orElse(() => statSync(path, { throwIfNoEntry: false }), undefined);
  return status?.isFile() === true && (script.test(path) || code.test(path) || (status.mode & 0o100) !== 0);
}
