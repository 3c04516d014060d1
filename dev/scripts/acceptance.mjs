import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm run acceptance`: installs missing packages, then runs the acceptance cases. Arguments: names of cases, --short, --list.

await ensureInstalled();
process.exit(await runProgram('node', ['dev/acceptance/main.ts', ...process.argv.slice(2)]));
