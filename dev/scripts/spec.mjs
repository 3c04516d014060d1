import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm run spec -- 5/3/3/3`: installs missing packages, then searches the specification or checks a stored run against it.

await ensureInstalled();
process.exit(await runProgram('node', ['cluster-node/specification/main.ts', ...process.argv.slice(2)]));
