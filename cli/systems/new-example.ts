import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { errorMessage, oneOf, oneScreen, packageRoot, UsageError } from '#foundation';
import { isTaken, schemaPath, systemName } from './new-files.ts';

const examples = fileURLToPath(new URL('examples/systems', packageRoot));

/** `code`: the folder of the example's programs. `ownImage`: the folder of the user's Dockerfile, if there is one. */
type Example = Readonly<{ code: string; ownImage: string | undefined; hasProgram: boolean }>;

/**
 * Writes the definition of a small key-value store, and the store itself, into `folder`. It runs as processes, and also in containers if
 * the user has a Dockerfile. `client`: the value of `--client`. With `hasRoles` it writes a service with workers instead.
 * Replaces no file. @throws UsageError
 */
export function newExample(given: string, folder: string, client = 'http', hasRoles = false): number {
  const kind = oneOf('--client', client, ['http', 'program', 'module']);
  if (hasRoles && kind !== 'http')
    throw new UsageError(`--roles and --client ${kind} cannot be combined; the example with roles has HTTP clients.`);
  const name = systemName(given, kind === 'module' ? /\.mjs$/ : undefined);
  const code = isTaken(folder, name) ? `${name}-example` : name;
  const file = `${name}.${kind === 'module' ? 'mjs' : 'yaml'}`;
  const taken = [file, code].find((path) => isTaken(folder, path));
  if (taken !== undefined) throw new UsageError(`${taken} already exists; choose another name, or remove it.`);
  const ownImage = [`./${name}`, '.'].find((path) => existsSync(join(folder, path, 'Dockerfile')));
  const example = { code, ownImage, hasProgram: kind === 'program' };
  const schema = schemaPath(folder);
  const programs = hasRoles ? rolePrograms() : storePrograms(example);
  const definition = hasRoles
    ? rolesText(example, schema)
    : kind === 'module'
      ? moduleText(example)
      : yamlText(example, schema);
  try {
    mkdirSync(join(folder, code));
    for (const [path, text] of Object.entries(programs)) writeFileSync(join(folder, code, path), text);
    writeFileSync(join(folder, file), definition, { flag: 'wx' });
  } catch (error) {
    throw new UsageError(`the example cannot be written (${errorMessage(error)}); run this in another folder.`);
  }
  const written = `${file} describes an example system, and ${code}/ contains its files: ${Object.keys(programs).join(', ')}. It needs python3.`;
  process.stdout.write(`${oneScreen([[{ items: [written] }]])}Try it, then replace the parts that are marked with CHANGE:
  npx ballotproof systems check ./${file} --environment sim
  npx ballotproof hunt --system ./${file} --environment sim --time-limit 2m
The simulator needs Linux. Without --environment sim, both commands start real nodes.
`);
  return 0;
}

function storePrograms({ hasProgram, ownImage }: Example): Readonly<Record<string, string>> {
  return {
    'server.py': exampleText('my-kv/server.py'),
    ...(hasProgram && { 'client.py': exampleText('client.py') }),
    ...(ownImage !== undefined && { Dockerfile: exampleText('my-kv/Dockerfile') }),
  };
}

function rolePrograms(): Readonly<Record<string, string>> {
  const names = ['init.py', 'api.py', 'worker.py', 'check.py'];
  return Object.fromEntries(names.map((name) => [name, exampleText(`my-jobs/${name}`)]));
}

function rolesText({ code }: Example, schema: string): string {
  return `# yaml-language-server: $schema=${schema}
# A system for Ballotproof to test. In its package, docs/roles.md explains this file, and docs/reference/keys.md has all keys.
${exampleText('my-jobs.yaml').replaceAll('my-jobs', code)}`;
}

const notes = {
  process: 'CHANGE: the command of a node. It listens on the port, and keeps its files in the data folder.',
  recovery: 'A system that does not recover after the faults is invalid. "systems check" proposes times for that.',
  power: 'If your system promises that acknowledged writes survive a power failure, let simulated hunts test that:',
} as const;

/** The keys for containers name the example's image, because the command and the port of the user's image are unknown. */
function yamlText({ code, ownImage, hasProgram }: Example, schema: string): string {
  const partsOf = (file: string): readonly string[] =>
    exampleText(file)
      .replaceAll('my-kv', code)
      .split(/(?=register:)/);
  const [image] = partsOf('my-kv.yaml');
  const [process, register] = partsOf('my-kv-process.yaml');
  const clients = hasProgram
    ? `# A program in any language; docs/client-programs.md has its protocol.\nclient: python3 ${code}/client.py {address} {port}\n`
    : `# CHANGE: the requests of the clients. "cas" is optional.\n${register}`;
  return `# yaml-language-server: $schema=${schema}
# A system for Ballotproof to test. In its package, docs/reference/keys.md has all keys, and docs/nodes.md the placeholders.
${ownImage === undefined ? '' : `# ${imageNote(ownImage)}\n${image}`}# ${notes.process}
${process}${clients}# ${notes.recovery}
promisesRecovery: true
# ${notes.power}
# hunt: { faults: [power] }
`;
}

function moduleText({ code, ownImage }: Example): string {
  const image = /^ {2}dockerfile:.*\n {2}command:.*\n/m;
  const example = exampleText('my-kv.mjs')
    .replaceAll('my-kv', code)
    .replace('  nodes: 3,\n', '')
    .replace(image, (keys) => (ownImage === undefined ? '' : `  // ${imageNote(ownImage)}\n${keys}`))
    .replace('  process:', `  // ${notes.process}\n$&`)
    .replace('  ready:', '  // CHANGE: whether a node serves clients.\n$&')
    .replace(
      '  workloads:',
      '  // CHANGE: a client for each workload. Remove those that your system does not have.\n$&',
    )
    .replace(
      /^\}\);$/m,
      `  // ${notes.recovery}\n  promisesRecovery: true,\n  // ${notes.power}\n  // hunt: { faults: ['power'] },\n$&`,
    );
  return `// A system for Ballotproof to test. In its package, docs/client-programs.md explains this file, and docs/reference/keys.md has all keys.\n${example}`;
}

function imageNote(ownImage: string): string {
  return `CHANGE: for your own image, write "dockerfile: ${ownImage}", and its command and port.`;
}

function exampleText(file: string): string {
  return readFileSync(join(examples, file), 'utf8');
}
