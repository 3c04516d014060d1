import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { UsageError } from '#foundation';
import { LeasedJob } from '#harness/cluster';
import {
  ClusterImages,
  KubernetesEnvironment,
  type NodeDriver,
  NodeFolders,
  OwnedPods,
  openNamespace,
  type PodApi,
  PodCluster,
  waitingPod,
} from '#harness/cluster/testing';
import type { ContainerSetup, ImageSource, System } from '#interfaces';
import { equalNodes } from '#nemesis';
import { contractServer, nodeContract } from '../../../harness/cluster/testing/node-contract.ts';
import type { TestCluster } from '../kubernetes-cluster.ts';

/** Set for a test process in the network of the cluster. */
export const namespaceVariable = 'BALLOTPROOF_TEST_NAMESPACE';

const never = new AbortController().signal;
const patiently = { timeout: 30_000, interval: 100 };
const withShell = 'RUN ["/busybox", "sh", "-c", "/busybox mkdir /bin && /busybox --install -s /bin"]';

/** Tests the drivers of pods, with this process as their controller. */
export function testPodDrivers(cluster: TestCluster, namespace: string): void {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-drivers-'));
  let [job, pods, images] = [] as unknown as [LeasedJob, OwnedPods, ClusterImages];
  const offered = new Set<string>();
  const sources: ImageSource[] = [];
  const api: PodApi = {
    image: async (source) => {
      if (source !== 'ballotproof') sources.push(source);
      const image = await pods.image(source);
      offered.add(image.image);
      return image;
    },
    create: async (wanted) => {
      const listed = await cluster.kubectl('get nodes --output jsonpath={..images[*].names}');
      const missing = [...offered].filter((image) => !listed.includes(image));
      offered.clear();
      if (missing.length > 0) await cluster.load(missing);
      return pods.create(wanted);
    },
    remove: (names) => pods.remove(names),
    refusedCapabilities: (names) => pods.refusedCapabilities(names),
  };
  beforeAll(async () => {
    const say = (): void => {};
    const kubectl = await openNamespace({ namespace }, say);
    images = await ClusterImages.open({ store: folder, say, signal: never });
    const { image, imagePullPolicy } = await images.offer('ballotproof');
    offered.add(image);
    const spec = waitingPod({ image, imagePullPolicy });
    job = await LeasedJob.create(kubectl, { spec, count: 1, architecture: images.architecture, say });
    pods = new OwnedPods({ job, images, sources, nodesMax: 31, say, signal: never });
  }, 900_000);
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await job[Symbol.asyncDispose]();
  }, 120_000);

  nodeContract('pods', new KubernetesEnvironment(api), async () => {
    const { image } = await images.offer('ballotproof');
    const command = ['node', '/server.mjs', '8080', '/tmp/starts'];
    const files = JSON.stringify({ '/server.mjs': readFileSync(contractServer, 'utf8') });
    return {
      yaml: { image, nodes: 2, port: 8080, files: { '/server.mjs': { from: contractServer } }, command },
      module: `image: '${image}', nodes: 2, files: () => (${files}), command: () => 'exec ${command.join(' ')}'`,
    };
  });

  /** An image that has only busybox, and what these lines add. */
  function imageOf(name: string, ...lines: readonly string[]): Readonly<{ folder: string }> {
    const context = join(folder, name);
    mkdirSync(context);
    copyFileSync('/bin/busybox', join(context, 'busybox'));
    writeFileSync(join(context, 'Dockerfile'), ['FROM scratch', 'COPY busybox /', ...lines].join('\n'));
    return { folder: context };
  }

  async function driverOf(
    source: Readonly<{ folder: string }>,
    given: Partial<ContainerSetup>,
    more: Partial<System> = {},
  ): Promise<NodeDriver> {
    const setup: ContainerSetup = {
      image: { byNode: { n1: source } },
      startsFirstAlone: false,
      environment: () => ({}),
      files: () => ({}),
      script: () => null,
      progressScript: () => null,
      ...given,
    };
    const system = { name: 'busybox', ...equalNodes(['n1']), container: setup, ...more } as System;
    const place = { runId: 'pods', directory: join(source.folder, 'run'), seed: 1, faults: ['replace-member'] };
    const nodes = new PodCluster({ api, system, setup, place });
    onTestFinished(() => nodes.remove(), 120_000);
    const folders = new NodeFolders({ runDirectory: place.directory });
    const [driver] = (await nodes.create(never, { folderOf: (name) => folders.filesOf(name).assertions }, folders))
      .drivers as [NodeDriver];
    mkdirSync(driver.files.assertions);
    return driver;
  }

  test('an image without a shell runs its own command as its own user, with the files and variables of the definition', async () => {
    const image = imageOf(
      'bare',
      'USER 1234',
      'ENTRYPOINT ["/busybox", "httpd"]',
      'CMD ["-f", "-p", "8080", "-h", "/www"]',
    );
    let command: readonly string[] | null = [
      '/busybox',
      'sh',
      '-c',
      'id -u; cat /proc/$$/environ /proc/$$/status; true',
    ];
    const driver = await driverOf(image, {
      environment: () => ({ 'odd.name': "it's $HOME" }),
      files: ({ address }) => ({ '/www/index.html': address }),
      script: () => command,
    });
    expect(await (await driver.start(async () => 'first')).exited).toEqual({ code: 0 });
    expect(readFileSync(driver.files.log, 'utf8')).toMatch(/^1234\n.*odd\.name=it's \$HOME\0.*SigIgn:\s+0+4?\n/s);
    command = null;
    const { exited } = await driver.start(async () => 'restart');
    const { host } = driver.address.client;
    await expect.poll(async () => (await fetch(`http://${host}:8080/`)).text(), patiently).toBe(host);
    expect(await driver.openPorts()).toEqual([8080]);
    await expect(driver.runBeside?.('true')).rejects.toThrow('its image has no /bin/sh');
    await driver.signal('SIGKILL');
    expect([await exited, await driver.life(), await driver.openPorts()]).toEqual([{ signal: 'SIGKILL' }, null, []]);
  });

  test('a missing program is a mistake in the definition', async () => {
    const driver = await driverOf(imageOf('empty'), { script: () => ['sleep', '1'] });
    await expect(driver.start(async () => 'first')).rejects.toEqual(
      new UsageError('busybox: n1 cannot start: its image has no program "sleep". Check "command" in the definition.'),
    );
  });

  test('all processes of a node pause and die, also those of other users and sessions', async () => {
    const image = imageOf('users', withShell, 'RUN echo "other:x:77:77::/:/bin/sh" >>/etc/passwd');
    const ticks = 'while :; do echo "tick of $(id -u)"; usleep 10000; done';
    const driver = await driverOf(image, {
      script: () => `setsid su other -c '${ticks}' & su other -c 'httpd -p 8080'; exec sleep 1000`,
    });
    const log = async (): Promise<string> => driver.saveLog().then(() => readFileSync(driver.files.log, 'utf8'));
    const grows = async (): Promise<boolean> => {
      const before = await log();
      await new Promise((resolve) => setTimeout(resolve, 1000));
      return (await log()) !== before;
    };
    const { exited } = await driver.start(async () => 'first');
    await expect.poll(log, patiently).toContain('tick of 77');
    await expect.poll(() => driver.openPorts(), patiently).toEqual([8080]);
    await driver.signal('SIGSTOP');
    await expect.poll(() => driver.life(), patiently).toMatchObject({ state: 'T' });
    expect(await grows()).toBe(false);
    await driver.signal('SIGCONT');
    await expect.poll(grows, patiently).toBe(true);
    await driver.signal('SIGTERM');
    expect([await exited, await grows(), await driver.openPorts()]).toEqual([{ signal: 'SIGTERM' }, false, []]);
  });

  test('an upgrade and its rollback keep the data, and a new member has that of the image', async () => {
    const [old, next] = ['old', 'new'].map((name) =>
      imageOf(name, withShell, `RUN mkdir /data && echo ${name} | tee /version >/data/starts && chown -R 77 /data`),
    ) as [{ folder: string }, { folder: string }];
    const upgrade = { text: 'new', images: { n1: next }, nodes: new Set<string>() };
    const script = (): string => 'cat /version >>/data/starts; sed -i s/a/b/ /etc/own; exec sleep 1000';
    const driver = await driverOf(
      old,
      { data: () => ['/data'], files: () => ({ '/etc/own': 'a' }), script },
      { upgrade },
    );
    const starts = async (): Promise<string | undefined> => {
      const { exited } = await driver.start(async () => 'restart');
      await expect.poll(() => driver.runBeside?.('cat /etc/own; pidof sleep'), patiently).toMatch(/^b/);
      const seen = await driver.runBeside?.('echo $(stat -c %u /data /data/starts) $(cat /data/starts)');
      await driver.signal('SIGKILL');
      await exited;
      return seen?.trim();
    };
    expect(await starts()).toBe('77 77 old old');
    upgrade.nodes.add('n1');
    await driver.reconfigure?.();
    expect([await starts(), await driver.hasFirstImage?.()]).toEqual(['77 77 old old new', false]);
    upgrade.nodes.clear();
    await driver.reconfigure?.();
    expect(await starts()).toBe('77 77 old old new old');
    await driver.erase?.();
    expect(await starts()).toBe('77 77 old old');
  });
}
