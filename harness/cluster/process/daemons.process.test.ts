import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { readProcessStat } from '#foundation';
import { testFolder } from '#foundation/testing';
import { daemonsOf } from './daemons.ts';
import { listeningPorts } from './listening-ports.ts';

async function server(cwd: string, host: string): Promise<Readonly<{ pid: number; port: number }>> {
  const script = `const s = require('net').createServer().listen(0, '${host}', () => console.log('%s', s.address().port))`;
  const child = spawn(process.execPath, ['-e', script], { cwd, env: {} });
  onTestFinished(() => void child.kill('SIGKILL'));
  const [port] = (await once(child.stdout, 'data')) as [Buffer];
  return { pid: child.pid ?? 0, port: Number(port.toString()) };
}

test('only a server with both a port and the folder of a node is proved to be its daemon', async () => {
  const folder = testFolder('ballotproof-daemons-');
  const [both, inFolder, onPort] = await Promise.all([
    server(folder, '127.0.0.1'),
    server(folder, '127.0.0.2'),
    server(tmpdir(), '127.0.0.1'),
  ]);
  const sinceTicks = readProcessStat(process.pid)?.startTicks ?? 0;
  const signs = {
    sinceTicks,
    folder,
    givenPorts: new Set([both.port, onPort.port]),
    port: onPort.port,
    isKnown: () => false,
  };
  expect(Object.fromEntries(daemonsOf(signs).map((one) => [one.process.pid, one.isProved]))).toEqual({
    [both.pid]: true,
    [inFolder.pid]: false,
    [onPort.pid]: false,
  });
  expect(daemonsOf({ ...signs, sinceTicks: Infinity })).toEqual([]);
  expect(listeningPorts([both.pid, inFolder.pid])).toEqual([both.port]);
});
