/**
 * The controller of the test programs. It starts one command on n1, and ends with it. Programs inject faults themselves: they send a
 * request as a line of JSON to `port`, and get the answer of the supervisor. `read` gives them a file or folder of another node.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { ask } from '../control/ask.ts';
import type { Control, ControllerEvent } from '../protocol.ts';

const port = 19_000;
const [begin, command] = JSON.parse(process.argv[2] ?? '') as [
  Parameters<Control['begin']>,
  Parameters<Control['start']>[1],
];

createServer((socket) => {
  createInterface({ input: socket }).once('line', (line) => {
    const [name, ...values] = JSON.parse(line) as [keyof Control | 'read', ...Parameters<Control[keyof Control]>];
    socket.end(JSON.stringify(name === 'read' ? read(String(values[0])) : ask(name, ...values)));
  });
}).listen(port, '0.0.0.0', () => {
  ask('begin', ...begin);
  ask('beginHistory');
  ask('start', 'n1', command);
});

createInterface({ input: process.stdin }).on('line', (line) => {
  const event = JSON.parse(line) as ControllerEvent;
  ask('tell', event);
  if (event.kind === 'exited' && event.node === 'n1') process.exit(0);
});

function read(path: string): unknown {
  if (statSync(path).isFile()) return readFileSync(path, 'utf8');
  return Object.fromEntries(readdirSync(path).map((name) => [name, read(`${path}/${name}`)]));
}
