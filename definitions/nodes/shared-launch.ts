import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';
import { fileTextOrNull, isObject, orElse } from '#foundation';
import type { NodeForm } from '#harness/plan';
import type { SeenServers } from '#interfaces';
import type { Settings } from '../definition.ts';
import type { LoadedDefinition } from '../definition-file.ts';
import { declaredRoles } from '../roles/declared-roles.ts';
import { configurationIn, holdsCode, isFolder, isProgram, type Word, wordsIn } from './program-files.ts';
import { sampleLaunch, sampleOnce } from './sample-launch.ts';
import { startedWords } from './started-words.ts';
import { imageSource } from './versions.ts';

/** How the nodes of a run start. `settings` include the defaults. `image`: the value of `--image`. */
export type Launch = Pick<LoadedDefinition, 'source' | 'definition'> &
  Readonly<{ form: NodeForm; settings: Settings; image: string | null }>;

/** `paths`: the real paths that each of two definitions starts or names. Two names may stand for one image, which only a run shows. */
export type LaunchPaths = Readonly<{
  paths: readonly [readonly string[], readonly string[]];
  hasSameImageNames: boolean;
}>;

const launcher = /^(?:npm|npx|pnpm|yarn|make|uv|poetry|bundle|run)$|(?:^|[./])(?:ba)?sh$/;
const imageLine = /^\s*image: *(.*)/gm;

/**
 * If two definitions start their nodes with the same words, apart from the names of images and the paths of files with equal content. Null:
 * a program, an argument, a setting or a file differs, and that may choose another build. If their servers were `seen` alike, the
 * commands that have led to them may differ.
 */
export function sharedLaunch(one: Launch, other: Launch, seen: SeenServers = 'other'): LaunchPaths | null {
  const keys = Object.keys(one.settings).filter((key) => key in other.settings);
  const [words, otherWords] = [wordsOf(one, keys), wordsOf(other, keys)];
  const hasSameImageNames = isDeepStrictEqual(imageNames(one), imageNames(other));
  if (words.length !== otherWords.length || !words.every((word, at) => areAlike(word, otherWords[at]))) {
    // A title hides the arguments, so the commands stand for them, unless they go through different launchers.
    const mayDiffer = seen === 'alike' || (seen === 'titled' && launchersIn(words) !== launchersIn(otherWords));
    if (!mayDiffer || !isDeepStrictEqual(configurationOf(one, words, keys), configurationOf(other, otherWords, keys)))
      return null;
    // Nobody sees which files a real container runs.
    const named = (own: readonly Word[]): readonly string[] =>
      one.form === 'image' ? own.flatMap(({ path, isData }) => (isData === true ? [] : (path ?? []))) : [];
    return { paths: [named(words), named(otherWords)], hasSameImageNames };
  }
  // The sources in a folder such as `.` do not make another build of a program that only keeps its data there.
  const pathsOf = (own: readonly Word[], others: readonly Word[]): readonly string[] =>
    own.flatMap(({ path, isData }, at) => (isData === true && path !== others[at]?.path ? [] : (path ?? [])));
  return {
    paths: [pathsOf(words, otherWords), pathsOf(otherWords, words)],
    hasSameImageNames,
  };
}

/** Each with the word after it, such as `npm start`. */
function launchersIn(words: readonly Word[]): string {
  const texts = words.map(({ text }) => text);
  return texts.flatMap((text, at) => (launcher.test(text) ? texts.slice(at, at + 2) : [])).join(' ');
}

/** All that may configure a server besides its arguments. A script that writes files or pipes counts as a whole. */
function configurationOf(launch: Launch, words: readonly Word[], keys: readonly string[]): unknown {
  const { source, definition, form, settings, image } = launch;
  const ofRoles = declaredRoles(definition).map(({ definition: role }) => {
    const [script = '', ...others] = orElse(
      () => JSON.parse(sampleLaunch(role, form, settings)) as readonly unknown[],
      [],
    );
    const origin = form === 'image' ? imageSource(role, settings, image) : null;
    const beside = [others, nameOf(origin) === null ? origin : null, form === 'image' && role.containers];
    const [text = '', ...rest] = [String(script), JSON.stringify(beside), sampleOnce(role, settings)].map((one) =>
      one.replaceAll(dirname(source), '.'),
    );
    return [/<|>(?!&)|(?<!\|)\|(?!\|)/.test(text) ? text : text.match(/(?<![\w-])\w+=\S*/g), rest];
  });
  const files = words
    .flatMap(({ path }) => (path === null || holdsCode(path) ? [] : isFolder(path) ? configurationIn(path) : path))
    .filter((path) => !path.startsWith('/dev/'));
  const ofCompose = composeFiles(launch).map((file) => [
    servicesIn(file).map(({ entrypoint: _entrypoint, command: _command, image: _image, ...rest }) => rest),
    commandsIn(file).match(/(?<![\w-])\w+=\S*|.*[<>|].*/g),
    fileTextOrNull(resolve(file, '../.env')),
  ]);
  return [ofRoles, ofCompose, keys.map((key) => settings[key]), new Set(files.map((path) => fileTextOrNull(path)))];
}

/** `keys`: the settings that count even if no command has them, because a step of `prepare` may use them. */
function wordsOf(launch: Launch, keys: readonly string[]): readonly Word[] {
  const { source, definition, form, settings, image } = launch;
  const folder = dirname(source);
  const roles = declaredRoles(definition).map((role) => role.definition);
  const ofRoles = roles.flatMap((role) => {
    const script = `${sampleLaunch(role, form, settings).replaceAll(/\\[nt]/g, '\n')}\n${sampleOnce(role, settings)}`;
    if (form === 'program') return startedWords(script, folder, source);
    const origin = imageSource(role, settings, image);
    return [
      // The paths in a container are not those of this machine.
      ...wordsIn(script, folder).map((word) => ({ ...word, path: null })),
      ...wordsIn(JSON.stringify([nameOf(origin) === null ? origin : null, role.containers]), folder),
    ];
  });
  const ofCompose = composeFiles(launch).flatMap((file) => [file, resolve(file, '../.env')].flatMap(composeWords));
  const isOfImage = (key: string): boolean =>
    form === 'image' && roles.some((role) => role.image?.includes(`{${key}}`));
  const ofSettings = keys.flatMap((key) => (isOfImage(key) ? [] : wordsIn(settings[key] ?? '', folder)));
  // A setting such as `mode: server` names no file. If it does, a command has it too.
  return [
    ...ofRoles,
    ...ofCompose,
    ...ofSettings.map((word) => (isPath(word) ? asData(word) : { ...word, path: null })),
  ];
}

/**
 * A service often has the name of a folder, which counts only if an image is built from it. The code of a mounted folder runs if a command
 * names a program in it. One such as `npm start` may run anything.
 */
function composeWords(file: string): readonly Word[] {
  const text = (fileTextOrNull(file) ?? '').replaceAll(imageLine, '');
  const built = [...text.matchAll(/\b(?:build|context): *["']?([\w./-]+)/g)].map(([, name]) => name);
  const words = wordsIn(text, dirname(file));
  // The beginning of a path is the place of the mount, and a name such as `pkg.server` is a module.
  const commands = commandsIn(file);
  const names = wordsIn(commands, dirname(file)).flatMap(({ text: word }) => [
    ...word.split('/').map((_, at, parts) => parts.slice(at).join('/')),
    `${word.replaceAll('.', '/')}.py`,
  ]);
  const isRun = (folder: string): boolean => names.some((name) => isProgram(join(folder, name)));
  return words.map((word) => {
    if (built.includes(word.text)) return word;
    if (word.path === null || !isPath(word)) return { ...word, path: null };
    return isRun(word.path) ? word : asData(word);
  });
}

/** The commands that start the services of a Compose file, one in each line. */
function commandsIn(file: string): string {
  return servicesIn(file)
    .map(({ entrypoint, command }) =>
      [entrypoint, command]
        .flat()
        .filter((part) => typeof part === 'string')
        .join(' '),
    )
    .join('\n');
}

function servicesIn(file: string): readonly Readonly<Record<string, unknown>>[] {
  const content: unknown = orElse(() => parse(fileTextOrNull(file) ?? '', { merge: true, logLevel: 'error' }), null);
  return isObject(content) && isObject(content['services']) ? Object.values(content['services']).filter(isObject) : [];
}

function asData(word: Word): Word {
  return { ...word, isData: word.path !== null && isFolder(word.path) };
}

function imageNames(launch: Launch): readonly unknown[] {
  const { definition, form, settings, image } = launch;
  if (form === 'program') return [];
  return [
    ...declaredRoles(definition).map((role) => nameOf(imageSource(role.definition, settings, image))),
    ...composeFiles(launch).flatMap((file) =>
      [...(fileTextOrNull(file) ?? '').matchAll(imageLine)].map(([, name]) => name),
    ),
  ];
}

/** Null: the image is built, or comes from an archive. */
function nameOf(origin: ReturnType<typeof imageSource>): string | null {
  return origin !== null && 'name' in origin && !origin.name.endsWith('.tar') ? origin.name : null;
}

function composeFiles({ definition, form }: Launch): readonly string[] {
  return form === 'image' ? [definition.compose ?? []].flat() : [];
}

function isPath({ text }: Word): boolean {
  return /[./]/.test(text);
}

function areAlike(word: Word, other: Word | undefined): boolean {
  if (other === undefined) return false;
  const [path, otherPath] = [word.path, other.path];
  if (path === null || otherPath === null) return word.text === other.text;
  // Only a run shows which code of a folder is used.
  const contentOf = (own: string): readonly Buffer[] =>
    (isFolder(own) ? (holdsCode(own) ? [] : configurationIn(own)) : [own]).map((file) => readFileSync(file));
  return path === otherPath || orElse(() => isDeepStrictEqual(contentOf(path), contentOf(otherPath)), false);
}
