import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { ListeningLine } from '#cluster-node/system';
import { SystemClock } from '#foundation';
import { isShort, observe, test } from './testing/acceptance-test.ts';
import { expectResults } from './testing/ballotproof.ts';
import { JunkSenders } from './testing/junk-senders.ts';
import { historyOf, linesOf, processesOf, type RunningRun, startRun } from './testing/running-run.ts';

const victim = 'n1';
const memoryLimitMiB = 512;

test('a node that receives junk on all its ports keeps serving in bounded memory', async ({ shell }) => {
  const seconds = isShort ? 8 : 30;
  const run = await startRun(shell, `--nodes 3 --nemesis none --rate 100 --time-limit ${seconds + 8}`, 91, 300);
  const pid = pidOfVictim(run);
  const ports = portsOfVictim(run);
  const clock = new SystemClock();
  let mostMiB = memoryMiB(pid);
  const okBefore = okAtVictim(run);
  observe(`junk to the ports ${ports.join(', ')} of ${victim} for ${seconds} s; it uses ${mostMiB} MiB before`);
  let sent = 0;
  {
    using senders = new JunkSenders(ports);
    while (clock.nowNs() < seconds * 1e9) {
      await clock.sleep(250, shell.signal);
      mostMiB = Math.max(mostMiB, memoryMiB(pid));
    }
    sent = senders.sent;
  }
  expect.soft(sent, 'connections with junk').toBeGreaterThan(seconds * 10);
  expect.soft(okAtVictim(run) - okBefore, `ok operations through ${victim} meanwhile`).toBeGreaterThan(seconds * 10);
  expect.soft(mostMiB, 'MiB of memory').toBeLessThan(memoryLimitMiB);

  const { verdict, facts } = expectResults(await run.controller.ended);
  expect.soft(facts.unexpectedExits).toEqual([]);
  expect.soft(facts.ops.info, 'operations with an unknown result').toBe(0);
  expect.soft(verdict).not.toBe('invalid');
  expect.soft(facts.final?.ok, 'final reads').toBe(facts.final?.wanted);
  expect.soft(facts.final).not.toBeNull();
});

function pidOfVictim(run: RunningRun): number {
  const pid = processesOf(run).find((one) =>
    readFileSync(`/proc/${one}/cmdline`, 'utf8').includes(`\0--id\0${victim}\0`),
  );
  if (pid === undefined) throw new Error(`no process of ${victim} was found`);
  return pid;
}

function portsOfVictim({ directory }: RunningRun): number[] {
  const line = linesOf(join(directory, 'nodes', victim, 'node.log')).find((one) => one.includes('"listening"'));
  const { peerPort, clientPort, adminPort } = JSON.parse(line ?? '{}') as ListeningLine;
  return [peerPort, clientPort, adminPort];
}

function okAtVictim(run: RunningRun): number {
  return historyOf(run).filter(({ type, node }) => type === 'ok' && node === victim).length;
}

/** Resident memory, as reported by the kernel. */
function memoryMiB(pid: number): number {
  const kibibytes = /^VmRSS:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
  return Math.round(Number(kibibytes) / 1024);
}
