import { writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { foundSecrets, projectSources } from '#definitions';
import { type Answer, errorMessage, oneScreen, UsageError } from '#foundation';
import { composeRemedy, findCompose, readProject } from '#harness/environments';
import { isTaken, schemaPath, systemName } from '../new-files.ts';
import { definitionText, missingOperationText } from './definition-text.ts';
import { type Draft, draftOf } from './draft.ts';

/** The files that Compose looks for, in its order. */
export const composeNames: readonly string[] = [
  'compose.yaml',
  'compose.yml',
  'docker-compose.yml',
  'docker-compose.yaml',
];

/** Writes a definition for the Compose file at `path` into `folder`. `given` undefined: it has the name of the project. @throws UsageError */
export async function newFromCompose(path: string, given: string | undefined, folder: string): Promise<number> {
  const compose = relative(folder, path);
  const asked = given === undefined ? undefined : `${systemName(given)}.yaml`;
  if (asked !== undefined && isReadByCompose(asked))
    throw new UsageError(`Compose would take ${asked} for its own file; choose another name.`);
  if ((await findCompose()) === null)
    throw new UsageError(`${compose} can only be read with Compose. ${composeRemedy} For an example, add --example.`);
  const source = { compose: [path], isList: false };
  // This reads the project first, and hides secrets in the errors of Compose.
  const secrets = Object.values(foundSecrets(await projectSources(source))).filter(({ kind }) => kind !== 'public');
  const project = await readProject(source, {});
  const own = `${project.file.name.replace(/^[_-]+/, '') || 'system'}.yaml`;
  const file = asked ?? (isReadByCompose(own) || own === basename(path) ? own.replace('.', '-system.') : own);
  if (isTaken(folder, file))
    throw new UsageError(`${file} already exists; choose another name, as in "systems new NAME", or remove it.`);
  const draft = draftOf(
    project,
    secrets.map(({ value }) => value),
  );
  try {
    writeFileSync(join(folder, file), definitionText(draft, { compose, schema: schemaPath(folder) }), { flag: 'wx' });
  } catch (error) {
    throw new UsageError(`${file} cannot be written (${errorMessage(error)}); run this in another folder.`);
  }
  const read = project.path.split(', ').map((one) => relative(folder, one));
  process.stdout.write(oneScreen(summary(draft, read, file)));
  return 0;
}

function isReadByCompose(file: string): boolean {
  return composeNames.includes(file.toLowerCase());
}

function summary({ roles, operation, notes, guesses }: Draft, read: readonly string[], file: string): Answer {
  const names = roles.map(({ name, nodeCount, servesClients }) => {
    const details = [...(nodeCount > 1 ? [nodeCount] : []), ...(servesClients ? ['gets the clients'] : [])];
    return details.length === 0 ? name : `${name} (${details.join(', ')})`;
  });
  const next =
    operation === null
      ? [{ items: [`${file} does not run yet. ${missingOperationText}`] }]
      : [
          { items: ['Next, hunt for crashes and for services that do not come back:'] },
          { items: [`  npx ballotproof hunt --system ${file} --environment sim`], isToCopy: true },
          { items: [`To check your data too, fill in the parts of ${file} that are marked with CHANGE.`] },
        ];
  return [
    [
      { items: [`Found ${read.join(' and ')}. Roles: ${names.join(', ')}. Wrote ${file}.`] },
      { items: notes },
      { items: guesses.map((guess) => `Guessed: ${guess}`), itemsMin: 1 },
      ...next,
    ],
  ];
}
