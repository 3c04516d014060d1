import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { ciProxy } from './testing/ci-proxy.ts';

// bin/ci-ledger.mjs with a server on loopback that answers like GitHub's API for artifacts.

type Upload = Readonly<{
  branch?: string;
  isFork?: boolean;
  expired?: boolean;
  run?: number;
  event?: string;
  path?: string;
  text: string;
}>;
type Refusal = readonly [path: string, status: number, message?: string];

const ledger = (night: string): string => JSON.stringify({ nights: { [night]: { version: 1, bugs: [] } } });

/** `uploads`: oldest first. With `certificate`, a file that also has the key, the server speaks HTTPS. */
async function runnerWith(
  uploads: readonly Upload[],
  [refused, status, message = '']: Refusal = ['nothing', 0],
  certificate?: string,
) {
  const folder = testFolder('ballotproof-ledger-');
  const artifacts = uploads.map(({ branch = 'main', isFork = false, expired = false, run }, id) => ({
    id,
    name: 'ballotproof-ledger-night-0',
    expired,
    created_at: new Date(id * 1000).toISOString(),
    workflow_run: { id: run ?? 70 + id, head_branch: branch, repository_id: 1, head_repository_id: isFork ? 2 : 1 },
  }));
  const respond: RequestListener = ({ url = '', headers }, answer) => {
    const { pathname, searchParams } = new URL(url, 'http://127.0.0.1');
    const [, id] = /^\/repos\/team\/kv\/actions\/artifacts\/(\d+)\/zip$/.exec(pathname) ?? [];
    const ofRun = uploads[artifacts.findIndex(({ workflow_run }) => pathname.endsWith(`/runs/${workflow_run.id}`))];
    const start = (Number(searchParams.get('page')) - 1) * 100;
    if (headers.authorization !== 'Bearer made-up') answer.writeHead(401).end();
    else if (url.includes(refused)) answer.writeHead(status).end(JSON.stringify({ message }));
    else if (ofRun !== undefined)
      answer.end(
        JSON.stringify({ event: ofRun.event ?? 'schedule', path: ofRun.path ?? '.github/workflows/nightly.yml' }),
      );
    else if (id === undefined)
      answer.end(JSON.stringify({ artifacts: artifacts.toReversed().slice(start, start + 100) }));
    else {
      writeFileSync(join(folder, 'ledger.json'), uploads[Number(id)]?.text ?? '');
      execFileSync('python3', ['-m', 'zipfile', '-c', 'served.zip', 'ledger.json'], { cwd: folder });
      answer.end(readFileSync(join(folder, 'served.zip')));
    }
  };
  const pem = certificate && readFileSync(certificate, 'utf8');
  const server = (pem ? createSecureServer({ key: pem, cert: pem }, respond) : createServer(respond)).listen(
    0,
    '127.0.0.1',
  );
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const step = async (name: string, variables: Readonly<Record<string, string>> = {}) => {
    const env = {
      GITHUB_API_URL: `${pem ? 'https' : 'http'}://127.0.0.1:${port}`,
      GITHUB_REPOSITORY: 'team/kv',
      GITHUB_REF_NAME: 'main',
      GITHUB_EVENT_NAME: 'schedule',
      GITHUB_WORKFLOW_REF: 'team/kv/.github/workflows/nightly.yml@refs/heads/main',
      GITHUB_OUTPUT: join(folder, 'outputs'),
      RUNNER_TEMP: folder,
      PATH: process.env['PATH'] ?? '',
      BALLOTPROOF_COMMAND: 'nightly nightly.yaml',
      BALLOTPROOF_JOB_NAME: 'night-0',
      BALLOTPROOF_DEFAULT_BRANCH: 'main',
      BALLOTPROOF_TOKEN: 'made-up',
      ...variables,
    };
    writeFileSync(env.GITHUB_OUTPUT, '');
    const script = join(import.meta.dirname, '../bin/ci-ledger.mjs');
    const { stdout: log } = await execa(process.execPath, [script, name], { cwd: folder, env, extendEnv: false });
    const outputs = readFileSync(env.GITHUB_OUTPUT, 'utf8');
    const nights = globSync('*/summary.json', { cwd: join(folder, 'store/nights') }).map(
      (path) => path.split('/')[0] ?? '',
    );
    return { log, outputs, saves: outputs.match(/(?<=^saves-)\w+/gm) ?? [], nights: nights.toSorted() };
  };
  const store = (night: string, summary: object = { bugs: [] }): void => {
    mkdirSync(join(folder, 'store/nights', night), { recursive: true });
    writeFileSync(join(folder, 'store/nights', night, 'summary.json'), JSON.stringify({ version: 1, ...summary }));
  };
  return { folder, port, step, store };
}

const needs = { tags: ['python3'] };

test(
  'the next job gets the ledger after a miss of the cache, with the night that was killed after it',
  needs,
  async () => {
    const first = await runnerWith([]);
    expect(await first.step('restore')).toMatchObject({ log: '', saves: ['cache', 'artifact'] });
    first.store('1');
    first.store('2', { bugs: [{ id: 'a1' }] });
    first.store('3', { bugs: [], isUnanswered: true });
    const text = readFileSync((await first.step('pack')).outputs.trim().replace('file=', ''), 'utf8');
    const { step, folder } = await runnerWith([{ text }]);
    expect(await step('restore')).toMatchObject({ log: '', nights: ['2', '3'], saves: ['cache', 'artifact'] });
    expect(readFileSync(join(folder, 'store/nights/2/summary.json'), 'utf8')).toContain('a1');
  },
);

test(
  'a job gets the newest ledger of its branch or else of the default branch, and none of a fork',
  needs,
  async () => {
    const { step, folder } = await runnerWith([
      { text: ledger('old') },
      { text: ledger('main') },
      ...Array.from({ length: 120 }, () => ({ text: ledger('topic'), branch: 'topic' })),
      { text: ledger('fork'), isFork: true },
      { text: ledger('expired'), expired: true },
    ]);
    for (const [branch, night] of Object.entries({ main: 'main', topic: 'topic', fresh: 'main' })) {
      rmSync(join(folder, 'store'), { recursive: true, force: true });
      expect((await step('restore', { GITHUB_REF_NAME: branch })).nights).toEqual([night]);
    }
  },
);

test.for<readonly [string, string, Refusal?]>([
  ['GitHub fails', ledger('1'), ['name=', 503]],
  ['the rate is limited', ledger('1'), ['name=', 403, 'API rate limit exceeded']],
  ['the run of the artifact cannot be read', ledger('1'), ['/runs/', 403]],
  ['only the download is forbidden', ledger('1'), ['/zip', 403]],
  ['the artifact is cut', ledger('1').slice(0, 20)],
  ['the artifact has no night', '{ "nights": {} }'],
])('a job saves no ledger if %s', needs, async ([, text, refusal]) => {
  const { step } = await runnerWith([{ text }], refusal);
  expect(await step('restore')).toMatchObject({
    log: expect.stringMatching(/^::warning .*will not replace it/),
    saves: [],
  });
});

test('a job without the permission works with the cache, and warns after a miss', async () => {
  const { step, store } = await runnerWith([], ['name=', 403]);
  expect(await step('restore')).toMatchObject({
    log: expect.stringMatching(/^::warning .*actions: read/),
    saves: ['cache'],
  });
  store('1');
  expect(await step('restore')).toMatchObject({ log: expect.stringMatching(/^Only the cache/), saves: ['cache'] });
});

test('a job leaves out the ledgers of other workflows, and of events that strangers cause', needs, async () => {
  const { step, folder } = await runnerWith([
    { text: ledger('by-hand'), event: 'workflow_dispatch', path: '.github/workflows/nightly.yml@main' },
    ...['workflow_run', 'pull_request', 'pull_request_target', 'issue_comment'].map((event) => ({
      text: ledger(event),
      event,
    })),
    { text: ledger('other'), path: '.github/workflows/other.yml' },
  ]);
  for (const [event, night] of Object.entries({ schedule: 'by-hand', workflow_run: 'workflow_run' })) {
    rmSync(join(folder, 'store'), { recursive: true, force: true });
    expect((await step('restore', { GITHUB_EVENT_NAME: event })).nights).toEqual([night]);
  }
});

test('the ledger of a re-run does not replace that of a later run', needs, async () => {
  const { step } = await runnerWith([
    { text: ledger('later'), run: 100 },
    { text: ledger('again'), run: 99 },
  ]);
  expect((await step('restore')).nights).toEqual(['later']);
});

test.for<readonly [string, number | null, number | null, boolean, Refusal?]>([
  ['its own run has saved both', 80, 80, true],
  ['an earlier run has saved the artifact', 79, null, true],
  ['a later run has saved the artifact', 100, 80, false],
  ['a later run has saved only the cache', 80, 100, false],
  ['no ledger is left', null, null, false],
  ['it may read only the cache, which is its own', 80, 80, true, ['name=', 403]],
  ['it may read only the cache, which is later', 80, 100, false, ['name=', 403]],
  ['the artifacts cannot be listed', 80, 80, false, ['name=', 404]],
])('a re-run knows whether it is old if %s', needs, async ([, run, cachedRun, isNewest, refusal]) => {
  const { step } = await runnerWith(run === null ? [] : [{ text: ledger('1'), run }], refusal);
  const { saves, outputs } = await step('restore', {
    GITHUB_RUN_ID: '80',
    GITHUB_RUN_ATTEMPT: '2',
    BALLOTPROOF_CACHE_KEY: cachedRun === null ? '' : `ballotproof-nights:night-0:${cachedRun}-1`,
  });
  expect([saves.length > 0, outputs === 'is-outdated=true\n']).toEqual([isNewest, !isNewest]);
});

test('a job fetches the ledger through a proxy with a password, also on Node 20', {
  tags: ['python3', 'openssl'],
}, async () => {
  const pem = join(testFolder('ballotproof-certificate-'), 'both.pem');
  const request = 'req -x509 -nodes -newkey ed25519 -subj /CN=api -addext subjectAltName=DNS:localhost';
  execFileSync('openssl', [...request.split(' '), '-keyout', pem, '-out', pem], { stdio: 'ignore' });
  const { step, port } = await runnerWith([{ text: ledger('1') }], undefined, pem);
  const { address, tunnels } = await ciProxy(port);
  const ended = await step('restore', {
    GITHUB_API_URL: `https://localhost:${port}`,
    https_proxy: '',
    HTTPS_PROXY: `me:a%40b@${address}`,
    NODE_EXTRA_CA_CERTS: pem,
    NODE_OPTIONS: `--import=data:text/javascript,Object.defineProperty(process.versions,'node',{value:'20.19.0'})`,
  });
  expect(ended).toMatchObject({ log: '', nights: ['1'], saves: ['cache', 'artifact'] });
  expect(new Set(tunnels)).toEqual(new Set(['me:a@b']));
});

test.for([
  ['', true],
  ['other.test, 127.0.0.1', false],
] as const)('if no_proxy is "%s", it is %s that a job uses http_proxy', async ([hosts, isUsed]) => {
  const { step, port } = await runnerWith([]);
  const { address, tunnels } = await ciProxy(port);
  const { saves } = await step('restore', { http_proxy: `http://${address}`, NO_PROXY: hosts });
  expect([saves, tunnels.length > 0]).toEqual([['cache', 'artifact'], isUsed]);
});

test.for([
  [{ https_proxy: 'http://me:hidden@:x' }, 'https_proxy is not an address'],
  [{ PATH: '/nothing' }, '"unzip" is missing'],
] as const)(
  'with %j the warning has the reason, and does not advise to delete the ledger',
  needs,
  async ([variables, reason]) => {
    const { log } = await (await runnerWith([{ text: ledger('1') }])).step('restore', variables);
    expect(log).toContain(reason);
    expect(log).not.toMatch(/delete|hidden/);
  },
);

test('a hunt asks GitHub nothing', async () => {
  const { step } = await runnerWith([], ['name=', 503]);
  expect(await step('restore', { BALLOTPROOF_COMMAND: 'hunt --system nightly.yaml' })).toMatchObject({ log: '' });
});
