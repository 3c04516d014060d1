import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { areBundlesFresh } from './are-bundles-fresh.mjs';
import { makeBundles, recordCommit } from './bundle.mjs';
import { makeDeclarations } from './declarations.mjs';
import { linkRuntime } from './ensure-installed.mjs';
import { projectRoot } from './run-program.mjs';

// npm, pnpm and Yarn run this after an installation in a checkout, before packing, and when a project installs Ballotproof from a
// git URL. An installation without development packages lacks the build tools.
//
// package.json must have no script `prepare`. npm warns about it when a project installs the package, and npx runs it in the installed
// package, which lacks this file.

linkRuntime();
if (existsSync(join(projectRoot, 'node_modules', 'rolldown'))) {
  if (areBundlesFresh()) recordCommit();
  else await makeBundles();
  makeDeclarations();
}
