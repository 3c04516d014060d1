import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { waitUntil } from '#foundation';
import { freePort } from '#harness/cluster/testing';
import type { Certificate } from '#rollout';
import { askEtcd, encoded, keysIn } from '../../systems/etcd/ask-etcd.ts';
import { ZooKeeperClient } from '../../systems/zookeeper/zookeeper-client.ts';
import { observe, test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';

/** Real servers on loopback, as an operator has them. */
type Servers = Readonly<{
  /** The shell variables that the runbook asks for, besides `START` and `STOP`. */
  variables: Readonly<Record<string, string>>;
  /** The script that runs the server `$1` in the foreground, without data and with the file `$2`. */
  script: string;
  /** The file with which one of the first three starts. */
  firstFile: (node: string) => string;
  /** Rejects unless the server has acknowledged the element. */
  write: (node: string, element: number) => Promise<unknown>;
  read: (node: string) => Promise<readonly number[]>;
  voters: () => Promise<readonly string[]>;
}>;

const five = ['n1', 'n2', 'n3', 'n4', 'n5'];
const three = five.slice(0, 3);
const address = '127.0.0.1';
const patience = { timeoutMs: 90_000, everyMs: 200 };

test('etcd goes from three members to five, and back', { tags: ['etcd'] }, async ({ shell }) => {
  await follow(shell, await etcdServers(), { asked: ['5', '--today', '3', '--system', 'etcd'], after: five });
});

test('etcd replaces a dead member, and goes back', { tags: ['etcd'] }, async ({ shell }) => {
  const candidate = JSON.stringify({ system: 'weighted', weights: { n1: 1, n2: 1, n4: 1 }, phase1: 2, classic: 2 });
  const asked = [candidate, '--today', '3', '--system', 'etcd'];
  await follow(shell, await etcdServers(), { asked, after: ['n1', 'n2', 'n4'], dead: 'n3' });
});

test('ZooKeeper goes from three servers to five by reconfig, and back', { tags: ['zookeeper'] }, async ({ shell }) => {
  const { servers, linesOf } = await zooKeeperServers();
  const [today = '', candidate = ''] = [three, five].map((nodes) => {
    const path = join(shell.directory, `zoo-${nodes.length}.cfg`);
    writeFileSync(path, `reconfigEnabled=true\n${linesOf(nodes)}`);
    return path;
  });
  await follow(shell, servers, { asked: [candidate, '--today', today], after: five });
});

type Change = Readonly<{ asked: readonly string[]; after: readonly string[]; dead?: string }>;

/** Pastes each step of the screen into a shell while two clients write, and then the ways back of the page. */
async function follow(shell: Shell, servers: Servers, { asked, after, dead }: Change): Promise<void> {
  const options = ['--environment', 'process', '--time-limit', '1s', '--store', shell.storeDirectory];
  const { stdout } = await ballotproof(shell, ['quorum', 'certify', ...asked, ...options]);
  const cwd = dirname(/^Page: (.*)$/m.exec(stdout)?.[1] ?? '');
  const { change } = JSON.parse(readFileSync(join(cwd, 'certificate.json'), 'utf8')) as Certificate;
  const { steps = [], variables = [] } = change ?? {};
  const known: Readonly<Record<string, string>> = { ...servers.variables, START: './start', STOP: './stop' };
  // Only the variables that the runbook names are set.
  const named = Object.fromEntries(variables.flatMap(({ names }) => names.map((name) => [name, known[name]])));
  const env = { ...named, PATH: `${process.env['PATH']}:/usr/share/zookeeper/bin` };
  const paste = async (commands: readonly string[] = []): Promise<void> => {
    const { status, stderr } = await shell.run(['bash', '-c', commands.join('\n')], { cwd, env });
    expect([commands.length > 0, status], stderr).toEqual([true, 0]);
  };

  // All servers are children of one program, so they end with it.
  const scripts = {
    server: `echo $$ >$1.pid\n${servers.script}`,
    start: 'echo "$@" >asked',
    stop: 'kill -9 "$(cat $1.pid)"',
  };
  for (const [name, text] of Object.entries(scripts))
    writeFileSync(join(cwd, name), `#!/bin/bash\n${text}\n`, { mode: 0o755 });
  await paste(['mkfifo asked']);
  shell.start(['bash', '-c', 'while read -r node file; do ./server $node $file >>$node.log 2>&1 & done <>asked'], {
    cwd,
  });
  for (const node of three) {
    writeFileSync(join(cwd, `${node}.first`), servers.firstFile(node));
    await paste([`./start ${node} ${node}.first`]);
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
  if (dead !== undefined) await paste([`./stop ${dead}`]);
  // etcd changes its members only when they have been connected for five seconds.
  await sleep(7000);

  const over = new AbortController();
  const clients = ['n1', 'n2'].map(async (node) => {
    while (!over.signal.aborted && !shell.signal.aborted) await sleep((await write(node)) ? 5 : 100);
  });
  const expectAll = async (nodes: readonly string[]): Promise<void> => {
    const wanted = [...acknowledged];
    expect(await servers.voters()).toEqual(nodes);
    for (const node of nodes) {
      const found = new Set(await servers.read(node));
      expect([node, wanted.filter((element) => !found.has(element))]).toEqual([node, []]);
    }
    observe(`${nodes.join(', ')} vote, and each has all ${wanted.length} acknowledged writes`);
  };
  try {
    const before = acknowledged.length;
    for (const { commands = [] } of steps) {
      expect(stdout).toContain(commands.map((command) => `   ${command}\n`).join(''));
      await paste(commands);
    }
    expect(acknowledged.length).toBeGreaterThan(before + 50);
    await expectAll(after);
    for (const [place, { back }] of [...steps.entries()].toReversed())
      if (back?.action !== steps[place + 1]?.back?.action) await paste(back?.commands);
    await expectAll(three);
  } finally {
    over.abort();
    await Promise.all(clients);
  }
}

function freePorts(count: number): Promise<readonly number[]> {
  return Promise.all(Array.from({ length: count }, () => freePort()));
}

async function etcdServers(): Promise<Servers> {
  const ports = await freePorts(2 * five.length);
  const at = (node: string) => ({ name: node, index: 0, all: five, address, port: ports[five.indexOf(node)] ?? 0 });
  const clientUrl = (node: string): string => `http://${address}:${at(node).port}`;
  const peerUrl = (node: string): string => `http://${address}:${ports[five.length + five.indexOf(node)]}`;
  const urls = five.flatMap((node) => [
    [`PEER_URL_${node}`, peerUrl(node)],
    [`CLIENT_URL_${node}`, clientUrl(node)],
  ]);
  return {
    variables: { ETCDCTL_ENDPOINTS: ['n1', 'n2'].map(clientUrl).join(), ...Object.fromEntries(urls) },
    script: `${urls.map((url) => url.join('=')).join(' ')}; peers=PEER_URL_$1 clients=CLIENT_URL_$1
set -a; . "./$2"
exec etcd --data-dir "$(mktemp -d -p .)" --listen-peer-urls "\${!peers}" --listen-client-urls "\${!clients}" --advertise-client-urls "\${!clients}"`,
    firstFile: (node) =>
      `ETCD_NAME=first-${node} ETCD_INITIAL_ADVERTISE_PEER_URLS=${peerUrl(node)} ETCD_INITIAL_CLUSTER=${three.map((one) => `first-${one}=${peerUrl(one)}`).join()}`,
    write: (node, element) => askEtcd(at(node), 'kv/put', { key: encoded(`set/${element}`), value: encoded(element) }),
    read: async (node) => {
      const { kvs } = await askEtcd(at(node), 'kv/range', { key: encoded('set/'), range_end: encoded('set0') }, 20_000);
      return keysIn(kvs).map(({ value }) => Number(value));
    },
    voters: async () => {
      await askEtcd(at('n1'), 'kv/range', { key: encoded('any') }, 20_000);
      const { members } = (await askEtcd(at('n1'), 'cluster/member/list', {})) as {
        members: readonly Readonly<{ peerURLs: readonly string[]; isLearner?: boolean }>[];
      };
      return five.filter((node) =>
        members.some(({ peerURLs, isLearner }) => peerURLs[0] === peerUrl(node) && isLearner !== true),
      );
    },
  };
}

async function zooKeeperServers(): Promise<
  Readonly<{ servers: Servers; linesOf: (nodes: readonly string[]) => string }>
> {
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
  const own = `tickTime=1000 initLimit=20 syncLimit=10 admin.enableServer=false reconfigEnabled=true DigestAuthenticationProvider.superDigest=super:${createHash('sha1').update(login).digest('base64')}`;
  const ask = async <Answer>(node: string, use: (client: ZooKeeperClient) => Promise<Answer>): Promise<Answer> => {
    const client = await ZooKeeperClient.connect(address, portOf(node));
    return use(client).finally(() => client.close());
  };
  const fresh = <Answer>(node: string, use: (client: ZooKeeperClient) => Promise<Answer>): Promise<Answer> =>
    ask(node, (client) => client.catchUp().then(() => use(client)));
  const servers: Servers = {
    variables: { ZK_SERVERS: ['n1', 'n2'].map((node) => `${address}:${portOf(node)}`).join(), ZK_LOGIN: login },
    script: `data=$(mktemp -d -p "$PWD"); echo "\${1#n}" >"$data/myid"
{ printf '%s\\n' ${own} "dataDir=$data"; cat "$2"; } >"$data/zoo.cfg"
exec java -Xmx128m -XX:TieredStopAtLevel=1 -cp /usr/share/java/slf4j-simple.jar:/usr/share/java/zookeeper.jar org.apache.zookeeper.server.quorum.QuorumPeerMain "$data/zoo.cfg"`,
    firstFile: () => linesOf(three),
    write: (node, element) =>
      ask(node, async (client) => expect(await client.create(`/set-${element}`, '')).toBe(true)),
    read: async (node) =>
      (await fresh(node, (client) => client.children('/'))).map((name) => Number(name.slice('set-'.length))),
    voters: async () => {
      const lines = String((await fresh('n1', (client) => client.get('/zookeeper/config')))?.data);
      return [...lines.matchAll(/^server\.(\d)=.*:participant/gm)].map(([, id]) => `n${id}`);
    },
  };
  return { servers, linesOf };
}
