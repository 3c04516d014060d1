import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync } from 'node:fs';
import { invariant } from '#foundation';
import { DisturbedCommand } from './disturbed-command.ts';
import { drawCase } from './draw-case.ts';
import type { Judged } from './judge-case.ts';
import { breachesOf } from './law.ts';
import { cpuSeconds, processes } from './processes.ts';

// `judgeCase` starts this program in new namespaces, with a checkout and a seed. It prints the result as JSON.

invariant(process.pid === 2 && processes().length === 0, 'a case can see and signal only its own processes');
const [checkout = '', seed] = process.argv.slice(2);
mkdirSync('store');
execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=24m', 'tmpfs', 'store']);
const command = new DisturbedCommand(checkout, drawCase(Number(seed)));
const seen = await command.observe();
const breaches = breachesOf(seen);
if (breaches.length > 0) cpSync('store', 'store-copy', { recursive: true, verbatimSymlinks: true });
const statuses = seen.endings.map(({ status }) => status);
const judged: Judged = { effect: effect(), breaches, statuses, cpuSeconds: cpuSeconds() };
process.stdout.write(JSON.stringify(judged), () => process.exit());

function effect(): Judged['effect'] {
  if (command.stepsDone === 0) return 'too late';
  if (!seen.hasBug) return 'correct store';
  return seen.endings.some(({ announced }) => announced !== null) ? 'at stake' : 'not announced';
}
