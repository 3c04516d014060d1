import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// For the scripts of package.json that work in a fresh clone: installs missing packages, then runs the command line in the arguments
// on the project's Node.

const [program, ...args] = process.argv.slice(2);
await ensureInstalled();
process.exit(await runProgram(program, args));
