import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm start`: installs missing packages, then runs the preset `register`, in Docker if an engine answers, otherwise
// in local processes. Arguments are options of `ballotproof run`: npm start -- --seed 7 --time-limit 20

await ensureInstalled();
const args = ['run', 'register', '--intro', ...process.argv.slice(2)];
console.error(`> ballotproof ${args.join(' ')}`);
process.exit(await runProgram('node', ['bin/ballotproof.mjs', ...args]));
