import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ensureInstalled } from './ensure-installed.mjs';
import { projectRoot, runProgram } from './run-program.mjs';

// `npm run pack`: installs missing packages, then writes `ballotproof-VERSION.tgz` and prints its path. Exit status: 0 written, 254
// wrong usage, else that of npm.

const out = outDirectory();
if (out === null) {
  console.error('Usage: npm run pack [-- --out DIRECTORY]   (default: the checkout)');
  process.exit(254);
}
await ensureInstalled();
const status = await runProgram('npm', ['pack', '--loglevel=error', '--pack-destination', out]);
const { name, version } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8'));
if (status === 0) console.log(join(out, `${name}-${version}.tgz`));
process.exit(status);

/** Returns null if the arguments are invalid. */
function outDirectory() {
  try {
    return resolve(parseArgs({ options: { out: { type: 'string' } } }).values.out ?? projectRoot);
  } catch {
    return null;
  }
}
