import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fileTextOrNull, orElse } from '#foundation';
import { testFolder } from '#foundation/testing';
import { type Started, startBallotproof } from './testing/start-ballotproof.ts';

const options = ['--environment', 'process', '--nemesis', 'none', '--rate', '20', '--time-limit', '600'];

/** A register that runs `onSigterm` at that signal. It writes the file `pid` at its 30th read. `served`: the expression for its answers. */
function serverOf(onSigterm: string, served: string): string {
  return `import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
process.on('SIGTERM', () => ${onSigterm});
const values = new Map();
let reads = 0;
createServer(async (request, response) => {
  const value = await text(request);
  if (request.method === 'PUT') values.set(request.url, value);
  else if (++reads === 30) writeFileSync('pid', String(process.pid));
  const kept = values.get(request.url);
  const answer = ${served};
  response.writeHead(answer === undefined ? 404 : 200).end(answer);
}).listen(Number(process.argv[2]));`;
}

type Job = Started & Readonly<{ store: string; server: number }>;

/** Starts a command, and waits until its server has worked for a while. */
async function startJob(command: 'run' | 'nightly', onSigterm: string, served = 'kept'): Promise<Job> {
  const folder = testFolder('ballotproof-cancelled-');
  const at = (name: string): string => join(folder, name);
  writeFileSync(at('server.mjs'), serverOf(onSigterm, served));
  const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
  writeFileSync(at('kv.yaml'), `nodes: 1\nprocess: exec ${process.execPath} server.mjs {port}\n${clients}\n`);
  const run = ['run', 'register', '--system', at('kv.yaml'), ...options];
  writeFileSync(at('suite.yaml'), `time-limit: 1h\ntests:\n  - ${run.join(' ')}\n`);
  const started = startBallotproof(
    ...(command === 'run' ? run : ['nightly', at('suite.yaml')]),
    '--store',
    at('store'),
  );
  onTestFinished(() => void started.child.kill('SIGTERM'));
  await expect.poll(() => fileTextOrNull(at('pid'))).toBeTruthy();
  return { ...started, store: at('store'), server: Number(fileTextOrNull(at('pid'))) };
}

async function endServer({ server }: Job): Promise<void> {
  process.kill(server, 'SIGTERM');
  await expect.poll(() => existsSync(`/proc/${server}`)).toBe(false);
}

test.for<readonly [string, string, string, number, RegExp]>([
  ['a server that obeys is not accused', 'process.exit(0)', 'kept', 2, /^UNKNOWN: The job was cancelled/],
  ['a crash is still a violation', 'process.abort()', 'kept', 1, /^INVALID: n1 .*SIGABRT/],
  [
    'wrong data is still a violation',
    'process.exit(143)',
    "reads > 20 ? '77777' : kept",
    1,
    /^INVALID(?!.*ended by itself)/,
  ],
])('when the server gets SIGTERM before the command, %s', async ([, onSigterm, served, status, line]) => {
  const job = await startJob('run', onSigterm, served);
  await endServer(job);
  job.child.kill('SIGTERM');
  expect(await job.ended).toMatchObject({ status, stdout: expect.stringMatching(line) });
});

test('an exit before Ctrl-C is a violation', async () => {
  const job = await startJob('run', 'process.exit(0)');
  await endServer(job);
  job.child.kill('SIGINT');
  expect(await job.ended).toMatchObject({ status: 1, stdout: expect.stringContaining('ended by itself') });
});

test('a night records no finding for a server that got SIGTERM before it', async () => {
  const job = await startJob('nightly', 'process.exit(0)');
  await endServer(job);
  job.child.kill('SIGTERM');
  expect((await job.ended).status).toBe(2);
  const journals = readdirSync(job.store, { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('night.jsonl'),
  );
  expect(journals.map((path) => readFileSync(join(job.store, path), 'utf8')).join()).toMatch(
    /^(?!.*"invalid").*"unknown"/s,
  );
});

test('SIGTERM to a decoy stops the command', { tags: ['simulator'] }, async () => {
  const { child, ended } = await startJob('run', 'process.exit(0)');
  const decoy = (): number | undefined =>
    readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8')
      .split(' ')
      .map(Number)
      .findLast((pid) => orElse(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'), '').includes('ballotproof-decoy'));
  await expect.poll(decoy).toBeDefined();
  process.kill(Number(decoy()), 'SIGTERM');
  expect(await ended).toMatchObject({ status: 2, stdout: expect.stringContaining('cancelled') });
});
