import { writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { projectSources } from '#definitions';
import { type Answer, errorMessage, foundSecrets, oneScreen, UsageError } from '#foundation';
import { missingCompose, readProject } from '#harness/cluster';
import { type GivenLines, givenLines } from '../given-lines.ts';
import { isTaken, schemaPath, systemName } from '../new-files.ts';
import { pastedLines } from '../pasted-lines.ts';
import { definitionText } from './definition-text.ts';
import { type Draft, draftOf, isOneCluster } from './draft.ts';

/** The files that Compose looks for, in its order. */
export const composeNames: readonly string[] = [
  'compose.yaml',
  'compose.yml',
  'docker-compose.yml',
  'docker-compose.yaml',
];

/** Writes a definition for the Compose files at `paths` into `folder`. `given` undefined: it has the name of the project. @throws UsageError */
export async function newFromCompose(
  paths: readonly string[],
  given: string | undefined,
  folder: string,
  lines: GivenLines,
): Promise<number> {
  const compose = paths.map((path) => relative(folder, path));
  const asked = given === undefined ? undefined : `${systemName(given)}.yaml`;
  if (asked !== undefined && isReadByCompose(asked))
    throw new UsageError(`Compose would take ${asked} for its own file; choose another name.`);
  const remedy = await missingCompose();
  if (remedy !== null)
    throw new UsageError(
      `${compose.join(' and ')} can only be read with Compose. ${remedy} For an example, add --example.`,
    );
  const source = { compose: paths, isList: false };
  // This reads the project first, and hides secrets in the errors of Compose.
  const secrets = Object.values(foundSecrets(await projectSources(source))).flatMap(({ kind, value }) =>
    kind === 'public' ? [] : value,
  );
  const project = await readProject(source, {});
  const own = `${project.file.name.replace(/^[_-]+/, '') || 'system'}.yaml`;
  const file =
    asked ??
    (isReadByCompose(own) || paths.some((path) => own === basename(path)) ? own.replace('.', '-system.') : own);
  if (isTaken(folder, file))
    throw new UsageError(`${file} already exists; choose another name, as in "systems new NAME", or remove it.`);
  const draft = draftOf(project);
  const texts = await givenLines(lines, folder, () => process.stdin);
  const pasted = pastedLines(texts, { file: draft.file, path: join(folder, file), secrets });
  if (pasted !== null && !draft.roles.some(({ services }) => services.includes(pasted.service)))
    throw new UsageError(
      `--write goes to ${pasted.service}, which gets no role; write the address of the service behind it, as SERVICE:PORT. ${draft.notes.join(' ')}`,
    );
  try {
    pasted?.keepSecrets();
    writeFileSync(join(folder, file), definitionText(draft, { compose, schema: schemaPath(folder), pasted }), {
      flag: 'wx',
    });
  } catch (error) {
    throw new UsageError(`${file} cannot be written (${errorMessage(error)}); run this in another folder.`);
  }
  const read = project.paths.map((one) => relative(folder, one));
  process.stdout.write(oneScreen(summary(draft, read, file, pasted?.notes)));
  return 0;
}

function isReadByCompose(file: string): boolean {
  return composeNames.includes(file.toLowerCase());
}

function summary(
  { roles, notes, guesses, notSimulated }: Draft,
  read: readonly string[],
  file: string,
  ofLines?: readonly string[],
): Answer {
  const names = roles.map(({ name, nodeCount }) => (nodeCount > 1 ? `${name} (${nodeCount})` : name));
  const environment = notSimulated.length > 0 ? 'docker' : 'sim';
  return [
    [
      { items: [`Found ${read.join(' and ')}. Roles: ${names.join(', ')}. Wrote ${file}.`] },
      { items: [...notSimulated, ...(ofLines ?? []), ...notes] },
      { items: guesses.map((guess) => `Guessed: ${guess}`), itemsMin: 1 },
      { items: ['Next, hunt. It first starts the services once, to see what they do:'] },
      { items: [`  npx ballotproof hunt --system ${file} --environment ${environment}`], isToCopy: true },
      {
        items: ofLines
          ? []
          : [
              isOneCluster({ roles })
                ? `To check its data and its failover, fill in "needs" and the lines at CHANGE in ${file}.`
                : `To check the data of an application too, paste one of its writes at CHANGE in ${file}.`,
            ],
      },
    ],
  ];
}
