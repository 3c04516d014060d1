import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm run docker:setup`: installs missing packages, then sets up Docker.

await ensureInstalled();
process.exit(await runProgram('node', ['dev/scripts/set-up-docker.ts']));
