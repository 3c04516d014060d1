import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm run fuzz -- checker`: installs missing packages, then runs the program with this name in dev/fuzz/.

const [name = 'checker', ...rest] = process.argv.slice(2);
if (!/^[a-z-]+$/.test(name)) {
  console.error(`"${name}" is not a fuzzer; try "npm run fuzz -- checker"`);
  process.exit(254);
}
await ensureInstalled();
process.exit(await runProgram('node', [`dev/fuzz/${name}.ts`, ...rest]));
