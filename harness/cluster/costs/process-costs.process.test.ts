import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';
import { processCosts } from './process-costs.ts';

const server = `
const { openSync } = require('node:fs');
const kept = [];
const server = require('node:net').createServer((socket) => console.log(kept.push(socket)));
server.listen(0, '127.0.0.1', () => console.log(server.address().port));
process.stdin.on('end', () => process.exit()).on('data', () => {
  console.log(kept.push(openSync('/dev/null'), openSync('/dev/null'), Buffer.alloc(2 ** 26, 1)));
});`;

test('the files and the memory of a descendant count, and its accepted connections do not', async () => {
  const shell = spawn('sh', ['-c', '"$0" -e "$1"; :', process.execPath, server]);
  onTestFinished(() => void shell.stdin.end());
  const lines = createInterface({ input: shell.stdout })[Symbol.asyncIterator]();
  const read = async (): Promise<Readonly<Record<string, number | null>>> =>
    Object.fromEntries((await processCosts([shell.pid ?? 0], new Map())).map(({ kind, value }) => [kind, value]));
  const port = Number((await lines.next()).value);
  const before = await read();

  const client = connect(port, '127.0.0.1').on('error', () => {});
  onTestFinished(() => void client.destroy());
  await lines.next();
  shell.stdin.write('grow');
  await lines.next();
  const after = await read();
  expect(Number(after['openFiles']) - Number(before['openFiles'])).toBe(2);
  expect(Number(after['memory']) - Number(before['memory'])).toBeGreaterThan(2 ** 25);
  // The dials of a shared network are those of other programs too.
  expect(after).not.toHaveProperty('dials');

  shell.stdin.end();
  await once(shell, 'exit');
  expect(await read()).toEqual({});
});
