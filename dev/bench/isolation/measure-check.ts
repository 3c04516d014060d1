import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type * as Checker from '#checker';
import type { CheckCost } from './isolation-report.ts';

// Checks a file of transaction rows once with a built checker, and writes the cost as one line of JSON.

type Library = Pick<typeof Checker, 'checkHistory'> & {
  tableOfTransactions: (rows: unknown) => Checker.OperationTable;
};

const [library = '', file = '', model, consistency] = process.argv.slice(2);
const { checkHistory, tableOfTransactions }: Library = await import(pathToFileURL(library).href);
const table = tableOfTransactions(JSON.parse(readFileSync(file, 'utf8'))); // written by isolation-benchmark.ts
const before = process.cpuUsage();
const { kind } = checkHistory(table, { model, consistency });
const { user, system } = process.cpuUsage(before);
// The `maxRSS` of `resourceUsage` would include the memory that the parent had at the fork.
const peakBytes = Number(/VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]) * 1_024;
console.log(JSON.stringify({ verdict: kind, cpuMs: (user + system) / 1_000, peakBytes } satisfies CheckCost));
