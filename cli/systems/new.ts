import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot, UsageError } from '#foundation';

const example = 'my-kv';

/** Writes the definition of a small key-value store, and the store itself, into `folder`. Replaces no file. @throws UsageError */
export function newSystem(given: string, folder: string): number {
  const name = given.replace(/\.ya?ml$/i, '');
  if (!/^[a-z\d][\w-]*$/i.test(name)) {
    throw new UsageError(`"${given}" is not a valid system name; use letters, digits and "-", such as "my-kv".`);
  }
  const taken = [`${name}.yaml`, name].find((path) => existsSync(join(folder, path)));
  if (taken !== undefined) throw new UsageError(`${taken} already exists; choose another name, or remove it.`);
  const source = fileURLToPath(new URL('examples/systems', packageRoot));
  const definition = readFileSync(join(source, `${example}.yaml`), 'utf8');
  writeFileSync(join(folder, `${name}.yaml`), `${explanation}${definition.replaceAll(example, name)}`);
  mkdirSync(join(folder, name));
  const files = readdirSync(join(source, example));
  for (const file of files) writeFileSync(join(folder, name, file), readFileSync(join(source, example, file)));
  process.stdout.write(
    [
      `${name}.yaml describes the system, and ${name}/ contains its files: ${files.join(', ')}. Both work as they are. Change them, then:`,
      `  npx ballotproof systems check ./${name}.yaml`,
      `  npx ballotproof run register --system ./${name}.yaml`,
      '',
    ].join('\n'),
  );
  return 0;
}

const explanation = `# A system for Ballotproof to test. docs/definitions.md in its package has all keys and placeholders.
`;
