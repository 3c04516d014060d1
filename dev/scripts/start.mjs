import { ensureInstalled } from './ensure-installed.mjs';
import { runProgram } from './run-program.mjs';

// `npm start`: installs missing packages, then runs the preset `register`, in Docker if an engine answers, otherwise
// in local processes. Arguments are options of `ballotproof run`: npm start -- --seed 7 --time-limit 20

await ensureInstalled();
const options = process.argv.slice(2);
// Another system need not survive wrong clocks, and the built-in node cannot get them in a pod.
const hasOwnFaults = options.some((word) => /^--(?:nemesis|system|antithesis)(?:=|$)|(?:^|=)kubernetes$/.test(word));
const args = ['run', 'register', '--intro', ...(hasOwnFaults ? [] : ['--nemesis', 'partition,kill,clock']), ...options];
console.error(`> ballotproof ${args.join(' ')}`);
process.exit(await runProgram('node', ['bin/ballotproof.mjs', ...args]));
