import { copyFileSync, existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { errorMessage, packageRoot, UsageError } from '#foundation';

const examples = fileURLToPath(new URL('examples/systems', packageRoot));

/**
 * Writes the definition of a small key-value store, and the store itself, into `folder`. It runs as processes, and also in containers if
 * the user has a Dockerfile. Replaces no file. @throws UsageError
 */
export function newSystem(given: string, folder: string): number {
  const name = given.replace(/\.ya?ml$/i, '');
  if (!/^[a-z\d][\w-]*$/i.test(name)) {
    throw new UsageError(`"${given}" is not a valid system name; use letters, digits and "-", such as "my-kv".`);
  }
  const isTaken = (path: string): boolean => lstatSync(join(folder, path), { throwIfNoEntry: false }) !== undefined;
  const code = isTaken(name) ? `${name}-example` : name;
  const taken = [`${name}.yaml`, code].find(isTaken);
  if (taken !== undefined) throw new UsageError(`${taken} already exists; choose another name, or remove it.`);
  const ownImage = [`./${name}`, '.'].find((path) => existsSync(join(folder, path, 'Dockerfile')));
  const files = ownImage === undefined ? ['server.py'] : ['server.py', 'Dockerfile'];
  const definition = `# yaml-language-server: $schema=${schemaPath(folder)}
# A system for Ballotproof to test. In its package, docs/reference.md has all keys, and docs/definitions.md the placeholders.
${ownImage === undefined ? '' : imageKeys(code, ownImage)}${exampleText('my-kv-process.yaml', code)}# If your system promises that acknowledged writes survive a power failure, let hunts test that:
# hunt: { faults: [power] }
`;
  try {
    mkdirSync(join(folder, code));
    for (const file of files) copyFileSync(join(examples, 'my-kv', file), join(folder, code, file));
    writeFileSync(join(folder, `${name}.yaml`), definition, { flag: 'wx' });
  } catch (error) {
    throw new UsageError(`the example cannot be written (${errorMessage(error)}); run this in another folder.`);
  }
  process.stdout.write(`${name}.yaml describes an example system, and ${code}/ contains its files: ${files.join(', ')}. It needs python3.
Try it, then change ${name}.yaml so that it starts your program:
  npx ballotproof systems check ./${name}.yaml --environment sim
  npx ballotproof hunt --system ./${name}.yaml --environment sim --time-limit 2m
The simulator needs Linux. Without --environment sim, both commands start real nodes.
`);
  return 0;
}

/** The keys for containers. They name the example's image, because the command and the port of the user's image are unknown. */
function imageKeys(code: string, ownImage: string): string {
  const [keys] = exampleText('my-kv.yaml', code).split('register:');
  return `# For your own image, write "dockerfile: ${ownImage}", and its command and port.\n${keys}`;
}

function exampleText(file: string, code: string): string {
  return readFileSync(join(examples, file), 'utf8').replaceAll('my-kv', code);
}

/** Prefers the link in `node_modules`, because with pnpm the real path changes with each version. */
function schemaPath(folder: string): string {
  const schema = 'schemas/definition.json';
  const installed = `./node_modules/ballotproof/${schema}`;
  if (existsSync(join(folder, installed))) return installed;
  return relative(realpathSync(folder), fileURLToPath(new URL(schema, packageRoot)));
}
