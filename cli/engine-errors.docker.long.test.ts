import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { engineOrThrow } from '#harness/cluster';
import { ensureNodeImage } from '#harness/cluster/testing';
import { refusingEngine } from '../harness/cluster/docker/testing/refusing-engine.ts';
import { startBallotproof } from './testing/start-ballotproof.ts';

const server = `const values = new Map();
http.createServer(async (request, answer) => {
  if (request.method == "PUT") values.set(request.url, (await request.toArray()).join(""));
  answer.writeHead(values.has(request.url) ? 200 : 404).end(values.get(request.url));
}).listen(8080)`;

describe('an engine that refuses a request', { tags: ['docker'] }, () => {
  test('ends a run with one line and the status 254', async () => {
    const { status, stderr } = await run((request) => request.includes('/networks/create'));
    expect(stderr).toContain('the container engine has refused a request to create a network (not today).');
    expect(stderr).not.toContain('HTTP code');
    expect(status).toBe(254);
  });

  test('gives no verdict if the run cannot see what its nodes have tried to reach', async () => {
    let hasNode = false;
    const { status, stdout, stderr } = await run((request) => {
      hasNode ||= /create\?name=\S+-n1(?:&|$)/.test(request);
      return hasNode && request.includes('-names/logs');
    });
    expect(stderr).toContain('has refused a request to read the output of a container');
    expect([status, stdout]).toEqual([254, '']);
  });
});

async function run(refuses: (request: string) => boolean): ReturnType<typeof startBallotproof>['ended'] {
  const folder = testFolder('engine-errors-');
  const image = await ensureNodeImage(await engineOrThrow());
  const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
  const system = join(folder, 'kv.yaml');
  writeFileSync(system, JSON.stringify({ image, command: ['node', '-e', server], port: 8080, nodes: 1, register }));
  await refusingEngine(refuses);
  const options = '--environment docker --nemesis none --time-limit 1 --rate 5'.split(' ');
  return startBallotproof('run', 'register', '--system', system, '--store', join(folder, 'store'), ...options).ended;
}
