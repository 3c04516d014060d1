import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm test` and `npm run test:long`: installs missing packages, then runs the tests. Arguments go to vitest: npm test -- checker

await ensureInstalled();
process.exit(await runProgram('vitest', ['run', ...process.argv.slice(2)]));
