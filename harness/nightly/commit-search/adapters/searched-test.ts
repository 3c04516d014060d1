import { hash } from 'node:crypto';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { parse } from 'yaml';
import { orElse, type Secrets, textIn, UsageError } from '#foundation';
import { isWithin } from '#harness/cluster';
import { YamlValue } from '#harness/plan';
import { type Rate, systemOfFile, testFileSchema } from '#harness/search';
import type { ProgramOrigin } from '#interfaces';
import { type Repository, repositoryOf, trackedFiles } from './repository.ts';
import { hasSteps, type WrittenTest, withoutSteps } from './without-steps.ts';

/** Loads a definition, and tells where the program of its nodes comes from. `text`: that of its file, without secrets. @throws UsageError */
export type OriginOf = (
  source: string,
  run: Readonly<{ environment: string; set: Readonly<Record<string, string>>; image: string | null }>,
) => Promise<ProgramOrigin & Readonly<{ runsImages: boolean; secrets: Secrets; text: string }>>;

/** A test file whose system can be built from the commits of a repository. */
export type SearchedTest = Readonly<{
  repository: Repository;
  /** The paths of the files that Git has in the user's checkout. */
  tracked: readonly string[];
  runsImages: boolean;
  /** The path of the definition in the repository. */
  definition: string;
  build: string | null;
  /** Whether `build` makes the image that `imageVariable` names. */
  buildsImage: boolean;
  /** Those of the definition (default: none). */
  secrets?: Secrets;
  recorded: Rate | null;
  /** It changes with all that decides how often a commit fails. */
  hash: string;
  /** The content of the file for the checkout in `tree`. */
  textFor: (tree: string) => string;
  /** The same without its steps; null: it has none. */
  calmTextFor: ((tree: string) => string) | null;
}>;

export const imageVariable = 'BALLOTPROOF_IMAGE';

/** @throws UsageError if the file is wrong, or its runs would not depend on the commit */
export async function searchedTest(path: string, originOf: OriginOf): Promise<SearchedTest> {
  const file = YamlValue.read(path).parsed(testFileSchema);
  if (file.failure === undefined)
    throw new UsageError(
      `${path} has no "failure", so its bug cannot be told from others. Use the file that a hunt wrote.`,
    );
  const named = systemOfFile(path, file.system);
  if (!existsSync(named))
    throw new UsageError(`${path} tests "${file.system}", which is no definition file in your repository.`);
  const source = realpathSync(named);
  const repository = await repositoryOf(dirname(source));
  const { root } = repository;
  const {
    system: _system,
    failed: _failed,
    reached: _reached,
    ...keys
  } = parse(textIn(path)) as Record<string, unknown>;
  const { environment = 'sim', set = {}, options = {}, failed = null, reached } = file;
  const origin = await originOf(source, { environment, set, image: options['image'] ?? null });
  const buildsImage = origin.build?.includes(imageVariable) === true;
  const [fixed] = [
    ...(textIn(source).includes(`${root}/`) ? [named] : []),
    ...(Object.values(set).some((value) => `${value}/`.includes(`${root}/`)) ? [`"set" in ${path}`] : []),
  ];
  if (fixed !== undefined)
    throw new UsageError(
      `${fixed} has paths that begin with ${root}, so each commit would run today's files. Make them relative.`,
    );
  const tracked = await trackedFiles(root);
  if (!buildsImage) refuseFixedProgram(named, origin, { root, tracked });
  const beside = (text = ''): string =>
    orElse(() => statSync(resolve(dirname(path), text)).isFile(), false) ? resolve(dirname(path), text) : text;
  const keysFor = (tree: string): WrittenTest => ({
    ...keys,
    system: join(tree, relative(root, source)),
    options: Object.fromEntries(Object.entries(options).map(([name, text]) => [name, beside(text)])),
  });
  return {
    repository,
    tracked,
    runsImages: origin.runsImages,
    definition: relative(root, source),
    build: origin.build,
    buildsImage,
    secrets: origin.secrets,
    recorded: failed,
    hash: [JSON.stringify([keys, origin.build]), origin.text]
      .map((part) => hash('sha256', part).slice(0, 12))
      .join('-'),
    textFor: (tree) =>
      JSON.stringify({
        ...keysFor(tree),
        ...(failed !== null && { failed: `${failed.failed} of ${failed.runs} runs` }),
        // A commit before the bug may lack its code, but it has to serve the clients.
        reached: { operations: reached?.operations },
      }),
    calmTextFor: hasSteps(file) ? (tree) => JSON.stringify(withoutSteps(keysFor(tree))) : null,
  };
}

/** @throws UsageError */
function refuseFixedProgram(
  definition: string,
  { build, programs, images }: ProgramOrigin,
  { root, tracked }: Readonly<{ root: string; tracked: readonly string[] }>,
): void {
  const own = programs.filter((path) => isWithin(path, root));
  const [image] = images;
  if (own.length === 0 && image !== undefined)
    throw new UsageError(
      `${definition} runs the image ${image}, which no commit changes. Use "dockerfile", or add a command that builds the image under the name $${imageVariable}, such as 'build: docker build -t $${imageVariable} .'.`,
    );
  if (build !== null) return;
  const remedy = 'Add the command that builds it to the definition, such as "build: make".';
  const isTracked = (path: string): boolean => tracked.some((file) => `${join(root, file)}/`.startsWith(`${path}/`));
  for (const path of own)
    if (!isTracked(path) && !path.includes('/node_modules/'))
      throw new UsageError(`${definition} runs ${relative(root, path)}, which is not in Git. ${remedy}`);
  if (own.length === 0) throw new UsageError(`${definition} runs no program from its repository. ${remedy}`);
}
