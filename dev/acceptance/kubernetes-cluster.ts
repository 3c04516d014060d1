import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa, type Result, type ResultPromise } from 'execa';
import { afterAll, beforeAll, onTestFinished } from 'vitest';
import { condaPrograms } from './testing/downloaded-programs.ts';

type CommandOptions = Readonly<{ cwd?: string; kubeconfig?: string; input?: string }>;
type Lenient = Readonly<{ reject: false; all: true }>;
type Running = ResultPromise<Lenient>;

/** A real Kubernetes with the hosts h1 and h2. */
export type TestCluster = Readonly<{
  /** Its folder, as the script takes it. */
  state: string;
  /** Starts a program in the network of the cluster, with `KUBECONFIG` and `kubectl`. It keeps the returned pid, and never rejects. */
  start(command: readonly string[], place?: CommandOptions): Running;
  /** Returns the output. Rejects if it fails. */
  kubectl(line: string, place?: CommandOptions): Promise<string>;
  /** A new namespace, which is deleted after the test. */
  namespace(): Promise<string>;
  load(images: readonly string[]): Promise<void>;
  /** Starts a command line of Ballotproof. */
  startBallotproof(line: string, place?: CommandOptions): Running;
  /** Runs a command line of Ballotproof. If that names images that the hosts lack, it loads them and runs it again. */
  ballotproof(line: string, place?: CommandOptions): Promise<Result<Lenient>>;
}>;

const script = join(import.meta.dirname, 'kubernetes-in-namespaces.sh');
const program = join(import.meta.dirname, '../../bin/ballotproof.mjs');
const packages = ['kubernetes-server=1.34.3', 'kubernetes-node=1.34.3', 'kubernetes-client=1.34.3', 'etcd=3.4.16'];

/**
 * Starts a cluster for the tests of a file, and removes it after them. It needs root, cgroup v1, `micromamba`, and Debian's `containerd`,
 * `containernetworking-plugins` and `busybox-static`. `BALLOTPROOF_TEST_CLUSTER` names the folder of a running cluster instead.
 */
export function useCluster(): TestCluster {
  const given = process.env['BALLOTPROOF_TEST_CLUSTER'];
  const state = given ?? join(tmpdir(), `ballotproof-kubernetes-${process.pid}`);
  if (given === undefined) {
    beforeAll(async () => {
      const prefix = await condaPrograms(packages);
      await execa(script, ['up', state, join(prefix, 'bin')]);
    }, 900_000);
    afterAll(async () => void (existsSync(state) && (await execa(script, ['down', state]))), 300_000);
  }
  const start: TestCluster['start'] = (command, { kubeconfig = join(state, 'kubeconfig'), ...options } = {}) => {
    const pid = readFileSync(join(state, 'pid'), 'utf8').trim();
    const path = `${process.env['PATH']}:${readFileSync(join(state, 'path'), 'utf8').trim()}`;
    const env = { KUBECONFIG: kubeconfig, KUBECACHEDIR: join(state, 'cache'), PATH: path };
    const all = { ...options, env, reject: false, all: true } as const;
    return execa<Lenient>('nsenter', ['--target', pid, '--net', ...command], all);
  };
  const kubectl: TestCluster['kubectl'] = async (line, place) => {
    const { failed, stdout, all } = await start(['kubectl', ...line.split(' ')], place);
    if (failed) throw new Error(`kubectl ${line}: ${all}`);
    return stdout;
  };
  const load: TestCluster['load'] = async (images) => {
    const folder = mkdtempSync(join(tmpdir(), 'ballotproof-images-'));
    try {
      await execa('docker', ['save', '-o', join(folder, 'images.tar'), ...images]);
      await execa(script, ['import', state, join(folder, 'images.tar')]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  };
  const startBallotproof: TestCluster['startBallotproof'] = (line, place) =>
    start([process.execPath, program, ...line.split(' ')], place);
  return {
    state,
    start,
    kubectl,
    load,
    startBallotproof,
    async namespace() {
      const name = `test-${randomBytes(4).toString('hex')}`;
      await kubectl(`create namespace ${name}`);
      onTestFinished(async () => void (await kubectl(`delete namespace ${name} --wait=false`)));
      await kubectl(`wait --namespace ${name} --for=create serviceaccount/default`);
      return name;
    },
    async ballotproof(line, place) {
      const first = await startBallotproof(line, place);
      const missing = /docker save -o images\.tar (.+)/.exec(first.all)?.[1];
      if (missing === undefined) return first;
      await load(missing.split(' '));
      return startBallotproof(line, place);
    },
  };
}
