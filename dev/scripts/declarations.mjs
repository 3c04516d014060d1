import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { binDirectory, projectRoot } from './run-program.mjs';
import { writeWhole } from './write-whole.mjs';

const types = join(projectRoot, 'dist/types');

/** Updates the types of the library in `dist/types`. Ends the process when it cannot. It leaves type errors to `npm test`. */
export function makeDeclarations() {
  const declarations = compile();
  if (declarations === null) process.exit(1);
  // Like the sources, declarations import other folders by name (`#foundation`). The nearest package.json resolves these names.
  const { imports } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8'));
  const declared = Object.entries(imports).map(([face, path]) => [face, path.replace(/\.ts$/, '.d.ts')]);
  const manifest = { type: 'module', imports: Object.fromEntries(declared) };
  writeWhole(join(types, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  for (const [name, contents] of declarations) writeWhole(join(types, name), contents);
  // Folders stay, because another command may be listing them.
  for (const name of declarationsIn(types)) if (!declarations.has(name)) rmSync(join(types, name), { force: true });
}

/** The contents of each declaration by its path, or null if the sources do not compile. */
function compile() {
  const out = mkdtempSync(join(tmpdir(), 'ballotproof-types-'));
  try {
    const options = { cwd: projectRoot, stdio: 'inherit' };
    const { status } = spawnSync(join(binDirectory, 'tsc'), ['-p', 'tsconfig.pack.json', '--outDir', out], options);
    return status === 0 ? new Map(declarationsIn(out).map((name) => [name, readFileSync(join(out, name))])) : null;
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

function declarationsIn(folder) {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.d\.[cm]?ts$/.test(name));
}
