import { readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileTextOrNull, orElse } from '#foundation';
import type { NodeForm } from '#harness/plan';
import type { Settings } from '../definition.ts';
import type { LoadedDefinition } from '../definition-file.ts';
import { declaredRoles } from '../roles/declared-roles.ts';
import { sampleLaunch } from './sample-launch.ts';
import { imageSource } from './versions.ts';

/** How the nodes of a run start. `settings` include the defaults. `image`: the value of `--image`. */
export type Launch = Pick<LoadedDefinition, 'source' | 'definition'> &
  Readonly<{ form: NodeForm; settings: Settings; image: string | null }>;

/** `path`: the real path that it names; null: it names none. */
type Word = Readonly<{ text: string; path: string | null }>;

/**
 * If two definitions start their nodes with the same words, apart from the paths of files with equal content: the real paths that each of
 * them names. Null: an argument, a setting, an image or a named file differs, and that may choose another build.
 */
export function sharedLaunch(one: Launch, other: Launch): readonly [readonly string[], readonly string[]] | null {
  const keys = Object.keys(one.settings).filter((key) => key in other.settings);
  const [words, otherWords] = [wordsOf(one, keys), wordsOf(other, keys)];
  if (words.length !== otherWords.length || !words.every((word, at) => areAlike(word, otherWords[at]))) return null;
  return [words.flatMap(({ path }) => path ?? []), otherWords.flatMap(({ path }) => path ?? [])];
}

/** `keys`: the settings that count even if no command has them, because a step of `prepare` may use them. */
function wordsOf({ source, definition, form, settings, image }: Launch, keys: readonly string[]): readonly Word[] {
  const folder = dirname(source);
  const ofRoles = declaredRoles(definition).flatMap(({ definition: role }) => {
    const launch = sampleLaunch(role, form, settings);
    const origin = form === 'image' ? [imageSource(role, settings, image), role.containers] : [];
    return [...wordsIn(launch.replaceAll(/\\[nt]/g, ' '), folder), ...wordsIn(JSON.stringify(origin), folder)];
  });
  const ofCompose = (form === 'image' ? [definition.compose ?? []].flat() : []).flatMap((file) =>
    [file, resolve(file, '../.env')].flatMap((path) => wordsIn(fileTextOrNull(path) ?? '', dirname(file))),
  );
  return [...ofRoles, ...ofCompose, ...keys.flatMap((key) => wordsIn(settings[key] ?? '', folder))];
}

/** Relative paths begin at `start`, until the text changes the folder. */
export function wordsIn(script: string, start: string): readonly Word[] {
  let folder = start;
  return [...script.matchAll(/\bcd +(?:'([^']*)'|([^\s;&|]+))|[\p{L}\d_./+@-]+/gu)].flatMap(([text, quoted, bare]) => {
    const next = quoted ?? bare;
    if (next !== undefined) folder = resolve(folder, next);
    if (next !== undefined || ['exec', 'exit'].includes(text)) return [];
    return { text, path: orElse(() => realpathSync(resolve(folder, text)), null) };
  });
}

function areAlike(word: Word, other: Word | undefined): boolean {
  if (other === undefined) return false;
  const [path, otherPath] = [word.path, other.path];
  if (path === null || otherPath === null) return word.text === other.text;
  const contentOf = (file: string): Buffer => (statSync(file).isFile() ? readFileSync(file) : Buffer.alloc(0));
  return path === otherPath || orElse(() => contentOf(path).equals(contentOf(otherPath)), false);
}
