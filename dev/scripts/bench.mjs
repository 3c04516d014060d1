import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm run bench -- node`: installs missing packages, then runs the benchmark. `npm run bench -- --help` lists the
// options.

await ensureInstalled();
process.exit(await runProgram('node', ['dev/bench/main.ts', ...process.argv.slice(2)]));
