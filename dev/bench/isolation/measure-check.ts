import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type * as Checker from '#checker';
import type { CheckCost } from './isolation-report.ts';

// Checks a file of transactions once with a built checker, and writes the cost as one line of JSON.

const [library = '', file = '', model, consistency] = process.argv.slice(2);
const { checkFile }: Pick<typeof Checker, 'checkFile'> = await import(pathToFileURL(library).href);
const before = process.cpuUsage();
const { verdict } = await checkFile(file, { model, consistency, explain: true });
const { user, system } = process.cpuUsage(before);
// The `maxRSS` of `resourceUsage` would include the memory that the parent had at the fork.
const peakBytes = Number(/VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]) * 1_024;
console.log(JSON.stringify({ verdict: verdict.kind, cpuMs: (user + system) / 1_000, peakBytes } satisfies CheckCost));
