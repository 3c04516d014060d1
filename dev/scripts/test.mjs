import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm test`: installs missing packages, then runs all checks. Arguments go to vitest: npm test -- checker

await ensureInstalled();
process.exit(await runProgram('node', ['dev/scripts/check.mjs', ...process.argv.slice(2)]));
