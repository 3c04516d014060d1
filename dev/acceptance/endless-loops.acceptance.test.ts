import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { unwrapped } from '#foundation';
import { startBallotproof } from '../../cli/testing/start-ballotproof.ts';
import { watchedCommand } from '../../cli/testing/watched-command.ts';
import { simulate } from '../../harness/cluster/simulated/testing/simulate.ts';

const patience = { timeout: 90_000 };
const calm = '--nemesis none --rate 10 --seed 1';

test('nodes for Maelstrom that flood each other for ever end unknown, with their message', async () => {
  const store = mkdtempSync(join(tmpdir(), 'ballotproof-loop-'));
  onTestFinished(() => rmSync(store, { recursive: true }));
  const node = join(import.meta.dirname, '../../definitions/maelstrom/testing/node.py');
  const words = 'maelstrom test -w broadcast --node-count 3 --rate 100 --latency 20 --seed 1 flooding'.split(' ');
  const { status, stdout } = await startBallotproof(...words, '--bin', node, '--store', store).ended;
  expect([status, unwrapped(stdout)]).toEqual([
    2,
    expect.stringMatching(/^UNKNOWN: n\d sends messages in a loop.*"gossip"/),
  ]);
});

test('threads that wake each other for ever are refused', async () => {
  using run = await simulate('refused_server.py', { args: ['0', 'bounce', 'start', '0', ''] });
  expect(run.end.reason).toEqual({ kind: 'refused', sentence: expect.stringMatching(/on n1 spins: .* in a loop\./) });
});

test('a command whose main thread is stuck is killed after its time limit, with its nodes', async () => {
  const command = watchedCommand(`run register --environment process ${calm} --time-limit 2`, { isStuck: true });
  expect(await command.ended).toBe('SIGKILL');
  expect(command.stderr()).toContain('the command was killed, because its main thread has been stuck');
  await expect.poll(command.left, patience).toEqual([]);
});

test('a supervisor that does not react ends after its command was killed', async () => {
  const command = watchedCommand(`run register --environment sim ${calm} --time-limit 36000`);
  await expect.poll(command.stderr, patience).toContain('\nrunning the workload ');
  const isSupervisor = (pid: string): boolean =>
    /^[^\0]*node\0.*simulator\/main\.js/.test(readFileSync(`/proc/${pid}/cmdline`, 'latin1'));
  const supervisors = command.left().filter(isSupervisor);
  expect(supervisors).toHaveLength(1);
  process.kill(Number(supervisors[0]), 'SIGSTOP');
  command.kill('SIGKILL');
  await expect.poll(command.left, patience).toEqual([]);
});
