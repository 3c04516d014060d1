import { dirname, isAbsolute, relative } from 'node:path';
import {
  base64Forms,
  declaredSecrets,
  foldersUp,
  foundSecretsOf,
  hiddenSecrets,
  type Secrets,
  secretPartLength,
  withStandIns,
} from '#foundation';
import { places } from '#simulator';
import { type Replacement, type Replacer, replacer } from './replacer.ts';

/** All that must not leave this machine. Each list may have several spellings of one folder, such as a link and its target. */
export type PrivateTexts = Readonly<{
  runs: readonly string[];
  projects: readonly string[];
  homes: readonly string[];
  /** The entries of PATH. */
  programs: readonly string[];
  /** Such as the store and the working directory. */
  others: readonly string[];
  users: readonly string[];
  hosts: readonly string[];
  secrets: Secrets;
}>;

/** `definition`: its path in the project. `planWords`: the text of the plan, without the parts that users write. */
export type CleanedRun = Readonly<{ definition: string; planWords: string; isSimulated: boolean }>;

export type Cleaners = Readonly<{
  /** For what a replay uses: the definition, its settings and its scripts. Their paths go on working. */
  input: Replacer;
  /** For what a run has recorded. */
  output: Replacer;
  log: Replacer;
  /** For files with words of our own, which a name such as `leader` must not change. */
  paths: Replacer;
  /** The names that stay, because the plan has the same word. */
  keptNames: readonly string[];
}>;

/** The places of the run and its project in the archive. */
export const archived = { run: 'run', project: 'run/project' } as const;

/** They identify nobody, and logs and scripts use them as words. */
const commonNames =
  'root user admin test dev app node server client host localhost runner ubuntu debian docker build nobody ballotproof leader max'.split(
    ' ',
  );
const nameLengthMin = 3;
/** A simulated program sees this many folders above its project. */
const levelsAbove = 3;

export function cleanersFor(texts: PrivateTexts, { definition, planWords, isSimulated }: CleanedRun): Cleaners {
  const { runs, projects, homes, others, users, hosts, secrets } = texts;
  const programs = texts.programs.filter((folder) => !isPublic(folder) && !isInAny(folder, projects));
  const above = [...runs, ...projects, ...homes, ...others].flatMap(foldersUp).filter((folder) => !isPublic(folder));
  const paths = [
    ...each(runs, archived.run),
    ...each(projects.filter(isOwn), archived.project),
    ...each(homes.filter(isOwn), '~'),
    ...each(programs, '[PATH]'),
    ...each(above, '[folder]'),
  ];
  const fromDefinition = (project: string, folder: string): string =>
    relative(dirname(`${project}/${definition}`), folder) || '.';
  const outside = programs.filter((folder) => !isInAny(folder, homes));
  const workingPaths = [
    ...projects
      .filter(isOwn)
      .flatMap((project) =>
        [project, ...nearFolders(project, homes)].flatMap((folder) => each([folder], fromDefinition(project, folder))),
      ),
    ...each(homes.filter(isOwn), isSimulated ? places.home : '~'),
    // The program is then found on the PATH.
    ...outside.map((folder): Replacement => ({ text: `${folder}/`, by: '', as: 'part' })),
    ...paths.filter(({ text }) => !isInAny(text, [...homes, ...projects])),
  ];
  const isInPlan = (name: string): boolean => replacer([{ text: name, by: '', as: 'word' }])(planWords) !== planWords;
  const telling = (list: readonly string[]): readonly string[] =>
    [...new Set(list)].filter((name) => name.length >= nameLengthMin && !commonNames.includes(name));
  const named = (list: readonly string[], by: string): readonly Replacement[] =>
    telling(list).flatMap((text) => (isInPlan(text) ? [] : { text, by, as: 'word' }));
  const declared = declaredSecrets(secrets);
  const found = foundSecretsOf(secrets, 'rare', 'short', 'public');
  const unpublished = foundSecretsOf(secrets, 'rare', 'short');
  const rare = foundSecretsOf(secrets, 'rare');
  const hidden = secretReplacements(declared);
  const words = [...hidden, ...named(hosts, 'some-host'), ...named(users, 'someone')];
  const output = replacer([...paths, ...words]);
  const long = Object.fromEntries(Object.entries(declared).filter(([, { length }]) => length >= secretPartLength));
  const input = replacer([...workingPaths, ...words]);
  const ofPaths = replacer([...paths, ...hidden.filter(({ as }) => as === 'part')]);
  const inLogs = { ...found, ...long };
  // The files of a run may still have secrets that nobody has declared.
  return {
    input: (text) => input(withStandIns(text, unpublished).text),
    output: (text) => output(hiddenSecrets(text, rare)),
    log: (text) => hiddenSecrets(output(text), inLogs),
    paths: (text) => ofPaths(hiddenSecrets(text, rare)),
    keptNames: telling([...users, ...hosts]).filter(isInPlan),
  };
}

/** The folders above a project that belong to the same work, the nearest first. */
export function nearFolders(project: string, homes: readonly string[]): readonly string[] {
  return foldersUp(dirname(project))
    .slice(0, levelsAbove)
    .filter((folder) => !isPublic(folder) && !homes.some((home) => isInAny(home, [folder])));
}

/** Whether a folder is the same on all machines, or says nothing about this one. `npx` always puts `/node_modules/.bin` on the PATH. */
export function isPublic(folder: string): boolean {
  return /^(?!\/)|^\/[^/]*\/?$|^\/(?:usr(?:\/local)?(?:\/(?:s?bin|games|src|share|lib(?:\/.*)?))?|snap\/bin|node_modules\/\.bin|var\/(?:tmp|lib))\/?$/.test(
    folder,
  );
}

export function isInAny(path: string, folders: readonly string[]): boolean {
  return folders.some((folder) => `${path}/`.startsWith(`${folder}/`));
}

/** A home or a project is private even at the top, as `/root` is. */
function isOwn(folder: string): boolean {
  return isAbsolute(folder) && !['/', '/tmp', '/var/tmp'].includes(folder);
}

/** A short secret may be a part of any word by chance. Base64 has no words. */
function secretReplacements(secrets: Readonly<Record<string, string>>): readonly Replacement[] {
  return Object.entries(secrets).flatMap(([name, secret]) => {
    const by = `[${name}]`;
    const lines = secret.split('\n').map((line) => line.trim());
    return [
      ...lines.map((text): Replacement => ({ text, by, as: text.length < secretPartLength ? 'word' : 'part' })),
      ...base64Forms(secret).map((text): Replacement => ({ text, by, as: 'part' })),
    ];
  });
}

function each(folders: readonly string[], by: string): readonly Replacement[] {
  return folders.map((text) => ({ text, by, as: 'path' }));
}
