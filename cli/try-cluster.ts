import { randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { definedSystem } from '#definitions';
import { OperatingError } from '#foundation';
import { DockerEnvironment, type EngineTrial, engineOrThrow, runInContainer, runLabel } from '#harness/cluster';
import type { BasicFault } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';

const nodes = ['n1', 'n2'];
const port = 8080;
const command = ['node', '-e', `http.createServer((_, answer) => answer.end()).listen(${port})`];
const faults: readonly BasicFault[] = [
  { kind: 'partition', variant: 'isolate', grudge: { n1: ['n2'], n2: ['n1'] } },
  { kind: 'kill', nodes: ['n1'] },
];
const trialLabel = 'ballotproof.trial';

/** Starts two small servers as a run would start the nodes of a definition, and removes them and their image. Those of a plain image get faults too. */
export async function tryCluster({ origin, image, signal }: EngineTrial): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), 'ballotproof-doctor-'));
  cleanUp.defer(() => rm(folder, { recursive: true, force: true }));
  const runId = `doctor-${randomBytes(4).toString('hex')}`;
  const service = { build: '.', command };
  const keys = {
    image: { image, command, nodes: nodes.length },
    dockerfile: { dockerfile: '.', command, nodes: nodes.length },
    compose: { compose: 'compose.yaml', services: nodes },
  }[origin];
  const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
  const files = {
    Dockerfile: `FROM ${image}\nLABEL ${trialLabel}=${runId}\n`,
    'compose.yaml': JSON.stringify({ services: Object.fromEntries(nodes.map((node) => [node, service])) }),
    'trial.yaml': JSON.stringify({ ...keys, port, ready: 'GET /', register }),
  };
  for (const [file, text] of Object.entries(files)) await writeFile(join(folder, file), text);
  const { name, definition } = await loadDefinition(join(folder, 'trial.yaml'));
  const system = definedSystem({
    name,
    definition,
    settings: {},
    ...equalNodes(nodes),
    workload: 'register',
    image: null,
  });
  const place = { runId, directory: join(folder, 'store/register', runId), seed: 1 };
  if (origin !== 'image') cleanUp.defer(() => removeImages(runId));
  await using cluster = await new DockerEnvironment().start({ ...system, prepare: async () => {} }, place, signal);
  if (origin !== 'image') return;
  await tryScript(runId);
  for (const fault of faults) {
    const active = await cluster.faults.inject(fault, signal);
    const { effective, evidence } = await active.probe(signal);
    if (!effective) throw new OperatingError('TRIAL_FAILED', `a ${fault.kind} took no effect (${evidence}).`);
    await active.heal(signal);
  }
}

/** Custom faults and the tunnels of link faults run scripts in containers. */
async function tryScript(runId: string): Promise<void> {
  const { docker } = await engineOrThrow();
  const [first] = await docker.listContainers({ filters: { label: [`${runLabel}=${runId}`] } });
  await runInContainer(docker.getContainer(first?.Id ?? ''), 'true', {});
}

async function removeImages(runId: string): Promise<void> {
  const { docker } = await engineOrThrow();
  for (const { Id } of await docker.listImages({ filters: { label: [`${trialLabel}=${runId}`] } }))
    await docker.getImage(Id).remove({ force: true });
}
