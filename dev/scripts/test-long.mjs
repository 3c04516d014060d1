import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm run test:long`: installs missing packages, then runs the tests that are too long for `npm test`. Arguments go to
// vitest.

await ensureInstalled();
process.exit(await runProgram('vitest', ['run', '--config', 'vitest.long.config.ts', ...process.argv.slice(2)]));
