import { existsSync } from 'node:fs';
import { join, normalize } from 'node:path';
import { ensureInstalled } from './ensure-installed.mjs';
import { projectRoot, runProgram } from './run-program.mjs';

// `npm run docs:samples`: the acceptance cases that follow the named pages write their samples, instead of comparing them.

const args = process.argv.slice(2);
const pages = [...new Set(args.filter((word) => word !== '--all').map(normalize))];
const wrong = pages.find((page) => !page.endsWith('.md') || !existsSync(join(projectRoot, page)));
if (pages.length === 0 || wrong !== undefined) {
  const problem = wrong === undefined ? 'name the pages to renew' : `there is no page "${wrong}"`;
  console.error(`${problem}. Example: npm run docs:samples -- [--all] README.md docs/choosing-faults.md`);
  process.exit(254);
}

// This page builds a program first, so it has a case of its own.
const story = 'docs/dqlite-story.md';
const cases = new Set(pages.map((page) => (page === story ? 'dqlite-story' : 'manual')));
const env = {
  PAGES: pages.filter((page) => page !== story).join(' '),
  RENEW_SAMPLES: args.includes('--all') ? 'all' : 'tested',
};
await ensureInstalled();
process.exit(await runProgram('node', ['dev/acceptance/main.ts', ...cases], { env }));
