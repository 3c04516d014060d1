import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { binDirectory, projectRoot } from './run-program.mjs';

/** Writes the types of the library to `dist/types`. Ends the process when the sources do not compile. */
export function makeDeclarations() {
  rmSync(join(projectRoot, 'dist/types'), { recursive: true, force: true });
  const options = { cwd: projectRoot, stdio: 'inherit' };
  const { status } = spawnSync(join(binDirectory, 'tsc'), ['-p', 'tsconfig.pack.json'], options);
  if (status !== 0) process.exit(1);
  // Like the sources, declarations import other folders by name (`#foundation`). The nearest package.json resolves these names.
  const { imports } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8'));
  const declared = Object.entries(imports).map(([face, path]) => [face, path.replace(/\.ts$/, '.d.ts')]);
  const manifest = { type: 'module', imports: Object.fromEntries(declared) };
  writeFileSync(join(projectRoot, 'dist/types/package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
}
