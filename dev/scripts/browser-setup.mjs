import { runProgram } from './run-program.mjs';

// `npm run browser:setup`: installs Chromium on Debian and Ubuntu, as root. Tests open pages in it.

const install = 'apt-get update -q && apt-get install -y -q --no-install-recommends chromium';
process.exit(await runProgram('/bin/sh', ['-c', `command -v chromium >/dev/null || (${install})`]));
