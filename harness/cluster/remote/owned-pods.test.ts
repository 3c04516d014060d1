import { expect, onTestFinished, test } from 'vitest';
import { UsageError } from '#foundation';
import { imageSettings } from '../images/image-settings.ts';
import { LeasedJob, waitingPod } from './leased-job.ts';
import { OwnedPods } from './owned-pods.ts';
import { mockCluster } from './testing/mock-cluster.ts';

const image = { image: 'localhost/own:1', imagePullPolicy: 'Never', settings: imageSettings({}) } as const;
const own = { folder: '/project/kv' };
const wish = {
  cluster: 'c1',
  node: 'n1',
  tokenHash: 'a'.repeat(64),
  image: own,
  upgrade: null,
  files: [],
  isConfined: false,
  capabilities: [],
  hasTunnel: false,
  reachesOutside: false,
};

async function controller(forbiddenKind?: string) {
  const { kubectl, created } = await mockCluster(forbiddenKind);
  const [said, built]: [string[], unknown[]] = [[], []];
  const say = (line: string): void => void said.push(line);
  const job = await LeasedJob.create(kubectl, { spec: waitingPod(image), count: 1, architecture: 'amd64', say });
  onTestFinished(() => job[Symbol.asyncDispose]());
  const offer = async (source: unknown): Promise<typeof image> => (built.push(source), image);
  const images = { offer, missing: (reason: string) => new UsageError(reason) };
  const pods = new OwnedPods({ job, images, sources: [own], nodesMax: 2, say, signal: new AbortController().signal });
  return {
    job,
    said,
    folders: () => built.filter((source) => source !== 'ballotproof' && source !== own),
    ofKind: (wanted: string) => created().filter(({ kind }) => kind === wanted),
    ask: (method: string, argument: unknown) => pods.answer({ id: 1, method, argument }, async () => {}),
  };
}

test.for<readonly [string, string, unknown]>([
  ['another folder', 'image', { folder: '/home/user/private' }],
  ['another image', 'image', { name: 'registry.example/other' }],
  ['a command among packages', 'image', { packages: ['curl; id'] }],
  ['a node from another folder', 'create', [{ ...wish, image: { folder: '/home/user/private' } }]],
  ['an upgrade to another folder', 'create', [{ ...wish, upgrade: { folder: '/home/user/private' } }]],
  ['a pod of its own design', 'create', [{ name: 'n1', spec: { volumes: [{ hostPath: { path: '/' } }] } }]],
  ['a node with a further field', 'create', [{ ...wish, serviceAccountName: 'admin' }]],
  ['a node with another capability', 'create', [{ ...wish, capabilities: ['SYS_ADMIN'] }]],
  ['too many nodes', 'create', ['n1', 'n2', 'n3'].map((node) => ({ ...wish, node }))],
  ['another method', 'running', []],
])('a controller that asks for %s is refused', async ([, method, argument]) => {
  const { ask, folders, ofKind } = await controller();
  expect(await ask(method, argument)).toMatchObject({ error: { code: 'POD_REFUSED' } });
  expect([folders(), ofKind('Pod')]).toEqual([[], []]);
});

test('a controller gets the nodes of its system, and can remove only those', async () => {
  const { ask, job, ofKind } = await controller();
  expect(await ask('create', [wish])).toMatchObject({ result: [{ name: `${job.name}-c1-n1` }] });
  await ask('remove', ['0-other']);
  expect(ofKind('Pod')).toMatchObject([{ spec: { automountServiceAccountToken: false, hostname: 'n1' } }]);
  await ask('remove', ['c1-n1']);
  expect(ofKind('Pod')).toEqual([]);
});

test('the pods of a Job accept connections only from each other', async () => {
  const { job, ofKind, said } = await controller();
  const podSelector = { matchLabels: { 'ballotproof/job': job.name } };
  const metadata = { ownerReferences: [{ kind: 'Job', uid: 'u1' }] };
  expect(ofKind('NetworkPolicy')).toMatchObject([
    { metadata, spec: { podSelector, ingress: [{ from: [{ podSelector }] }] } },
    { metadata, spec: { podSelector, egress: [{ to: [{ podSelector }] }, { ports: [{ port: 53 }, { port: 53 }] }] } },
  ]);
  expect(said).toEqual([]);
});

test('without the right to create a NetworkPolicy, only nodes that may reach other machines start', async () => {
  const { ask, ofKind, said } = await controller('NetworkPolicy');
  expect(said).toEqual([expect.stringMatching(/open to the whole cluster.*create networkpolicies/)]);
  expect(await ask('create', [wish])).toMatchObject({
    error: { code: 'USAGE', message: expect.stringContaining('could reach real servers') },
  });
  expect(ofKind('Pod')).toEqual([]);
  expect(await ask('create', [{ ...wish, reachesOutside: true }])).toMatchObject({ result: [{}] });
});
