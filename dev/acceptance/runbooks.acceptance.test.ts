import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { invariant, waitUntil } from '#foundation';
import { freePort } from '#harness/cluster/testing';
import type { Certificate, Change } from '#rollout';
import { encoded, keysIn } from '../../systems/etcd/ask-etcd.ts';
import { ZooKeeperClient } from '../../systems/zookeeper/zookeeper-client.ts';
import { observe, test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';

/** Real servers on loopback, as an operator has them. */
type Servers = Readonly<{
  /** The shell variables that the runbook asks for, besides the scripts and the login. */
  variables: Readonly<Record<string, string>>;
  /** The script that runs the server `$1` in the foreground, with the file `$2` and the data in the folder `$1.data`. */
  script: string;
  /** The file with which one of the first three starts. */
  firstFile: (node: string) => string;
  /** The variable with `USER:PASSWORD`, and what makes the running servers ask for it. Absent: they need none. */
  login?: Readonly<{ variable: string; value: string; require?: () => Promise<void> }>;
  /** Rejects unless the server has acknowledged the element. */
  write: (node: string, element: number) => Promise<unknown>;
  read: (node: string) => Promise<readonly number[]>;
  /** The voters, and any other member with a question mark. */
  members: () => Promise<readonly string[]>;
  /** Undefined: none leads now. */
  leader?: () => Promise<string | undefined>;
}>;

const five = ['n1', 'n2', 'n3', 'n4', 'n5'];
const three = five.slice(0, 3);
const address = '127.0.0.1';
const patience = { timeoutMs: 90_000, everyMs: 200 };

test('etcd with a login goes from three members to five, and back', { tags: ['etcd'] }, async ({ shell }) => {
  await follow(shell, await etcdServers('root:secret'), { ends: ['3', '5'], system: 'etcd', after: five });
});

test('etcd replaces a dead member, and goes back', { tags: ['etcd'] }, async ({ shell }) => {
  const candidate = JSON.stringify({ system: 'weighted', weights: { n1: 1, n2: 1, n4: 1 }, phase1: 2, classic: 2 });
  const change = { ends: ['3', candidate], system: 'etcd', after: ['n1', 'n2', 'n4'], dead: 'n3' } as const;
  await follow(shell, await etcdServers(null), change);
});

test('ZooKeeper goes from three servers to five by reconfig, and back', { tags: ['zookeeper'] }, async ({ shell }) => {
  const { servers, linesOf } = await zooKeeperServers(true);
  const [today = '', candidate = ''] = [three, five].map((nodes) =>
    written(shell, `zoo-${nodes.length}.cfg`, `reconfigEnabled=true\n${linesOf(nodes)}`),
  );
  await follow(shell, servers, { ends: [today, candidate], system: 'zookeeper', after: five });
});

test('ZooKeeper gets a server and weights by restarts, and goes back', { tags: ['zookeeper'] }, async ({ shell }) => {
  const { servers, linesOf } = await zooKeeperServers(false);
  const after = five.slice(0, 4);
  const today = written(shell, 'zoo-3.cfg', linesOf(three));
  const candidate = written(shell, 'zoo-4.cfg', `${linesOf(after)}group.1=1:2:3:4\nweight.1=2\n`);
  await follow(shell, servers, { ends: [today, candidate], system: 'zookeeper', after });
});

type Asked = Readonly<{ ends: readonly [today: string, candidate: string]; system: string }>;
type Blocks = readonly (readonly string[])[];

/**
 * Pastes a runbook into an interactive shell while two clients write: all steps at once, and then each way back into a shell of its own.
 * Before that, it pastes them with a wrong login, or with a script that restarts nothing.
 */
async function follow(
  shell: Shell,
  servers: Servers,
  { after, dead, ...asked }: Asked & Readonly<{ after: readonly string[]; dead?: string }>,
): Promise<void> {
  const { cwd, change } = await certified(shell, asked);
  const { steps, variables } = change;
  const { login } = servers;
  const scripts = {
    server: `echo $$ >$1.pid\n${servers.script}`,
    // Like ssh, it reads all of its input.
    start: 'cat >/dev/null; echo "start $1" >>calls; rm -rf $1.data; mkdir $1.data; echo "$@" >asked',
    stop: 'echo "stop $1" >>calls; kill -9 "$(cat $1.pid)"',
    restart: './stop $1; while kill -0 "$(cat $1.pid)" 2>/dev/null; do sleep 0.1; done; echo "$@" >asked',
  };
  for (const [name, body] of Object.entries(scripts))
    writeFileSync(join(cwd, name), `#!/bin/bash\n${body}\n`, { mode: 0o755 });
  const known: Readonly<Record<string, string>> = {
    ...servers.variables,
    START: './start',
    STOP: './stop',
    RESTART: './restart',
  };
  // Only the variables that the runbook names are set.
  const named = Object.fromEntries(variables.flatMap(({ names }) => names.map((name) => [name, known[name]])));
  const env = { ...named, ...(login && { [login.variable]: login.value }) };
  /** Returns the number of blocks that have stopped. */
  const paste = async (blocks: Blocks, other: Readonly<Record<string, string>> = {}): Promise<number> => {
    writeFileSync(join(cwd, 'pasted'), `${blocks.flat().join('\n')}\necho "the shell lives, with status $?"\n`);
    const { stdout } = await shell.run(['bash', '-c', 'bash --norc -i <pasted 2>&1'], {
      cwd,
      env: { ...env, ...other, HISTFILE: '', PATH: `${process.env['PATH']}:/usr/share/zookeeper/bin` },
    });
    const stopped = stdout.match(/^STOPPED: /gm)?.length ?? 0;
    expect(stdout).toContain(`the shell lives, with status ${Math.min(stopped, 1)}`);
    return stopped;
  };
  const expectNoEffect = async (blocks: Blocks, wrong: Readonly<Record<string, string>>): Promise<void> => {
    const state = async (): Promise<unknown> => [readFileSync(join(cwd, 'calls'), 'utf8'), await servers.members()];
    const before = await state();
    expect([await paste(blocks, wrong), await state()]).toEqual([blocks.length, before]);
  };

  // All servers are children of one program, so they end with it.
  await paste([['mkfifo asked']]);
  shell.start(['bash', '-c', 'while read -r node file; do ./server $node $file >>$node.log 2>&1 & done <>asked'], {
    cwd,
  });
  for (const node of three) {
    writeFileSync(join(cwd, `${node}.first`), servers.firstFile(node));
    await paste([[`./start ${node} ${node}.first </dev/null`]]);
  }
  const acknowledged: number[] = [];
  let next = 0;
  const write = (node: string): Promise<boolean> => {
    const element = next++;
    return servers.write(node, element).then(
      () => acknowledged.push(element) > 0,
      () => false,
    );
  };
  for (const node of three) expect(await waitUntil(() => write(node), patience)).toBe(true);
  await login?.require?.();
  if (dead !== undefined) await paste([[`./stop ${dead}`]]);
  // etcd changes its members only when they have been connected for five seconds.
  await sleep(7000);

  const over = new AbortController();
  const clients = ['n1', 'n2'].map(async (node) => {
    while (!over.signal.aborted && !shell.signal.aborted) await sleep((await write(node)) ? 20 : 100);
  });
  const expectAll = async (nodes: readonly string[]): Promise<void> => {
    const wanted = [...acknowledged];
    expect(await servers.members()).toEqual(nodes);
    for (const node of nodes) {
      // If the server that stopped last was the leader, the others are electing one.
      expect(await waitUntil(() => write(node), patience)).toBe(true);
      const found = new Set(await servers.read(node));
      expect([node, wanted.filter((element) => !found.has(element))]).toEqual([node, []]);
    }
    observe(`${nodes.join(', ')} vote, and each has all ${wanted.length} acknowledged writes`);
  };
  /** The restarted servers cannot follow a leader that leaves. */
  const letLead = async (wanted: string, file: string): Promise<void> => {
    const leads = async (): Promise<boolean> => {
      const leader = await servers.leader?.();
      if (leader === undefined || leader === wanted) return leader === wanted;
      await paste([[`./restart ${leader} ${file}`]]);
      await waitUntil(() => write(leader), patience);
      return false;
    };
    expect(await waitUntil(leads, patience)).toBe(true);
  };
  const forward = steps.map(({ commands }) => commands);
  const back = steps
    .flatMap((step, place) => (steps[place + 1]?.sharesWayBack ? [] : [step.back.commands]))
    .toReversed();
  const wrongLogin = login && { [login.variable]: `${login.value}x` };
  try {
    if (wrongLogin) await expectNoEffect(forward, wrongLogin);
    const before = acknowledged.length;
    expect(await paste(forward)).toBe(0);
    expect(acknowledged.length).toBeGreaterThan(before + 20);
    await expectAll(after);
    if (steps.some(({ isRestart }) => isRestart)) await expectNoEffect(back, { RESTART: 'true' });
    if (wrongLogin) {
      const opposite = await certified(shell, { ...asked, ends: [asked.ends[1], asked.ends[0]] });
      const shrinking = opposite.change.steps.map(({ commands }) => commands);
      for (const blocks of [back, shrinking, shrinking.slice(-1)]) await expectNoEffect(blocks, wrongLogin);
    }
    for (const block of back) {
      if (block === back.at(-1) && steps[0]?.isRestart === true) await letLead(after.at(-1) ?? '', steps[0].name);
      expect(await paste([block])).toBe(0);
    }
    await expectAll(three);
  } finally {
    over.abort();
    await Promise.all(clients);
  }
}

/** The runbook of a certificate, and the folder with its files. `quorum check` has to print the same commands. */
async function certified(
  shell: Shell,
  { ends: [today, candidate], system }: Asked,
): Promise<Readonly<{ cwd: string; change: Change }>> {
  const asked = [candidate, '--today', today, '--system', system];
  const options = ['--environment', 'process', '--time-limit', '1s', '--store', shell.storeDirectory];
  const { stdout, stderr } = await ballotproof(shell, ['quorum', 'certify', ...asked, ...options]);
  expect(stdout, stderr).toMatch(/^Page: /m);
  const cwd = dirname(/^Page: (.*)$/m.exec(stdout)?.[1] ?? '');
  const { change } = JSON.parse(readFileSync(join(cwd, 'certificate.json'), 'utf8')) as Certificate;
  invariant(change !== null && change.steps.length > 0, 'the certificate has steps');
  const checked = await ballotproof(shell, ['quorum', 'check', ...asked, '--details']);
  for (const { commands } of change.steps)
    expect(checked.stdout).toContain(commands.map((command) => `   ${command}\n`).join(''));
  return { cwd, change };
}

function written(shell: Shell, name: string, content: string): string {
  const path = join(shell.directory, name);
  writeFileSync(path, content);
  return path;
}

function freePorts(count: number): Promise<readonly number[]> {
  return Promise.all(Array.from({ length: count }, () => freePort()));
}

/** `login`: that of the user root, or null for a cluster that needs none. */
async function etcdServers(login: string | null): Promise<Servers> {
  const ports = await freePorts(2 * five.length);
  const clientUrl = (node: string): string => `http://${address}:${ports[five.indexOf(node)]}`;
  const peerUrl = (node: string): string => `http://${address}:${ports[five.length + five.indexOf(node)]}`;
  const urls = five.flatMap((node) => [
    [`PEER_URL_${node}`, peerUrl(node)],
    [`CLIENT_URL_${node}`, clientUrl(node)],
  ]);
  const post = async (node: string, path: string, body: object, token?: unknown): Promise<Record<string, unknown>> => {
    const response = await fetch(`${clientUrl(node)}/v3/${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
      headers: typeof token === 'string' ? { authorization: token } : {},
      signal: AbortSignal.timeout(20_000),
    });
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as Record<string, unknown>;
  };
  const [name, password] = login?.split(':') ?? [];
  let needsLogin = false;
  const ask = async (node: string, path: string, body: object): Promise<Record<string, unknown>> =>
    post(node, path, body, needsLogin && (await post(node, 'auth/authenticate', { name, password }))['token']);
  const require = async (): Promise<void> => {
    await ask('n1', 'auth/user/add', { name, password });
    await ask('n1', 'auth/role/add', { name });
    await ask('n1', 'auth/user/grant', { user: name, role: name });
    await ask('n1', 'auth/enable', {});
    needsLogin = true;
  };
  return {
    variables: { ETCDCTL_ENDPOINTS: ['n1', 'n2'].map(clientUrl).join(), ...Object.fromEntries(urls) },
    script: `${urls.map((url) => url.join('=')).join(' ')}; peers=PEER_URL_$1 clients=CLIENT_URL_$1
set -a; . "./$2"
exec etcd --data-dir $1.data --bcrypt-cost 4 --listen-peer-urls "\${!peers}" --listen-client-urls "\${!clients}" --advertise-client-urls "\${!clients}"`,
    firstFile: (node) =>
      `ETCD_NAME=first-${node} ETCD_INITIAL_ADVERTISE_PEER_URLS=${peerUrl(node)} ETCD_INITIAL_CLUSTER=${three.map((one) => `first-${one}=${peerUrl(one)}`).join()}`,
    ...(login !== null && { login: { variable: 'ETCDCTL_USER', value: login, require } }),
    write: (node, element) => ask(node, 'kv/put', { key: encoded(`set/${element}`), value: encoded(element) }),
    read: async (node) => {
      const { kvs } = await ask(node, 'kv/range', { key: encoded('set/'), range_end: encoded('set0') });
      return keysIn(kvs).map(({ value }) => Number(value));
    },
    members: async () => {
      await ask('n1', 'kv/range', { key: encoded('any') });
      const { members } = (await ask('n1', 'cluster/member/list', {})) as {
        members: readonly Readonly<{ peerURLs: readonly string[]; isLearner?: boolean }>[];
      };
      return five.flatMap((node) =>
        members
          .filter(({ peerURLs }) => peerURLs[0] === peerUrl(node))
          .map(({ isLearner }) => (isLearner === true ? `${node}?` : node)),
      );
    },
  };
}

async function zooKeeperServers(
  allowsReconfig: boolean,
): Promise<Readonly<{ servers: Servers; linesOf: (nodes: readonly string[]) => string }>> {
  const ports = await freePorts(3 * five.length);
  const portOf = (node: string, place = 0): number => ports[3 * five.indexOf(node) + place] ?? 0;
  const linesOf = (nodes: readonly string[]): string =>
    nodes
      .map(
        (node) =>
          `server.${node.slice(1)}=${address}:${portOf(node, 1)}:${portOf(node, 2)};${address}:${portOf(node)}\n`,
      )
      .join('');
  const login = 'super:secret';
  const own = `tickTime=1000 initLimit=20 syncLimit=10 admin.enableServer=false reconfigEnabled=${allowsReconfig} DigestAuthenticationProvider.superDigest=super:${createHash('sha1').update(login).digest('base64')}`;
  const ask = async <Answer>(node: string, use: (client: ZooKeeperClient) => Promise<Answer>): Promise<Answer> => {
    const client = await ZooKeeperClient.connect(address, portOf(node));
    return use(client).finally(() => client.close());
  };
  const fresh = <Answer>(node: string, use: (client: ZooKeeperClient) => Promise<Answer>): Promise<Answer> =>
    ask(node, (client) => client.catchUp().then(() => use(client)));
  const servers: Servers = {
    variables: { ZK_SERVERS: ['n1', 'n2'].map((node) => `${address}:${portOf(node)}`).join() },
    ...(allowsReconfig && { login: { variable: 'ZK_LOGIN', value: login } }),
    script: `data=$PWD/$1.data; echo "\${1#n}" >"$data/myid"
{ printf '%s\\n' ${own} "dataDir=$data"; cat "$2"; } >"$data/zoo.cfg"
exec java -Xmx128m -XX:TieredStopAtLevel=1 -cp /usr/share/java/slf4j-simple.jar:/usr/share/java/zookeeper.jar org.apache.zookeeper.server.quorum.QuorumPeerMain "$data/zoo.cfg"`,
    firstFile: () => linesOf(three),
    write: (node, element) =>
      ask(node, async (client) => expect(await client.create(`/set-${element}`, '')).toBe(true)),
    read: async (node) =>
      (await fresh(node, (client) => client.children('/'))).map((name) => Number(name.slice('set-'.length))),
    leader: async () => {
      const states = five.map((node) => text(connect(portOf(node), address).end('srvr')).catch(() => ''));
      return five[(await Promise.all(states)).findIndex((state) => state.includes('Mode: leader'))];
    },
    members: async () => {
      expect(await waitUntil(() => fresh('n1', async () => true).catch(() => false), patience)).toBe(true);
      const lines = String((await fresh('n1', (client) => client.get('/zookeeper/config')))?.data);
      return [...lines.matchAll(/^server\.(\d)=.*:(participant|observer)/gm)].map(
        ([, id, role]) => `n${id}${role === 'observer' ? '?' : ''}`,
      );
    },
  };
  return { servers, linesOf };
}
