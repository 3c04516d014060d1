import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shellQuoted } from '#foundation';
import { testFolder } from '#foundation/testing';
import { planRuns } from '../../../cli/run.ts';
import { executeRun } from '../execute-run.ts';
import { timeouts } from '../run-execution.ts';

/** It keeps its values in memory. A signal from outside is no crash, so the verdict stays open. */
const server = `const values = new Map();
let requests = 0;
require('http').createServer(async (request, response) => {
  if (++requests === 80) process.kill(process.pid, 'SIGKILL');
  if (request.method === 'PUT') values.set(request.url, (await request.toArray()).join(''));
  response.writeHead(values.has(request.url) ? 200 : 404).end(values.get(request.url));
}).listen(process.argv[2]);`;

test('the final reads end at once if the only server has exited for good', async () => {
  const store = testFolder('final-state-');
  const system = join(store, 'store.json');
  writeFileSync(join(store, 'server.cjs'), server);
  const definition = {
    nodes: 1,
    process: `exec ${shellQuoted(process.execPath)} server.cjs {port}`,
    register: { read: 'GET /{key}', write: 'PUT /{key} {value}' },
  };
  writeFileSync(system, JSON.stringify(definition));
  const options = { environment: 'process', seed: '1', nemesis: 'none', timeLimit: '3', rate: '50', testCount: '1' };
  const [planned] = await planRuns('register', { ...options, system, store });
  if (planned === undefined) throw new Error('nothing was planned');
  const never = new AbortController().signal;
  const { facts, verdict } = (await executeRun(planned, { store, stop: never, abandon: never })).judgement;
  expect(facts.unexpectedExits).toHaveLength(1);
  expect(facts.final?.waitedMs).toBeLessThan(timeouts.convicted.finalReadsMs / 2);
  expect(verdict).toBe('unknown');
});
