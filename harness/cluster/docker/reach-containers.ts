import { randomBytes } from 'node:crypto';
import { connect } from 'node:net';
import type Docker from 'dockerode';
import { NoRoute, OperatingError, waitUntil } from '#foundation';
import { whyNoController } from './controller/controller-place.ts';
import { joinNetwork } from './controller/own-container.ts';
import { refusalStatus } from './engine.ts';
import { clusterLabel, labelsOf } from './labels.ts';
import { installedInImage } from './node-image.ts';
import { removeLabelled } from './remove-cluster.ts';
import { createRunNetwork } from './run-network.ts';
import { readyLine, startHelper } from './start-helper.ts';

export type ReachRequest = Readonly<{
  /** The node image. */
  image: string;
  /** The name or id of the network to try (default: a new network like that of a run). */
  network?: string;
}>;

const port = 7400;
const reachTimeoutMs = 6_000;
const dialTimeoutMs = 2_000;

/** Tells every caller its argument, so that a proxy or another host with the same address cannot pass for the container. */
const server = `require('net')
  .createServer((socket) => socket.on('error', () => {}).end(process.argv[1]))
  .listen(${port}, '0.0.0.0', () => console.log('${readyLine}'))`;

/**
 * Checks that this machine reaches a container at the container's own address, as the clients of a defined system have to.
 * @throws NoRoute if a controller in a container would help, otherwise OperatingError CONTAINERS_NOT_REACHABLE
 */
export async function reachContainers(
  docker: Docker,
  { image, network }: ReachRequest,
  signal: AbortSignal = new AbortController().signal,
): Promise<void> {
  const name = `ballotproof-reach-${randomBytes(6).toString('hex')}`;
  const labels = labelsOf({ runId: 'reach', runDirectory: process.cwd(), cluster: name });
  try {
    if (network === undefined) await createRunNetwork(docker, { name, labels });
    const container = await docker.createContainer({
      name,
      Image: image,
      Labels: { ...labels },
      Entrypoint: [installedInImage.node, '-e', server, name],
      HostConfig: { NetworkMode: network ?? name, CapDrop: ['ALL'], LogConfig: { Type: 'json-file', Config: {} } },
    });
    await startHelper(container, signal);
    const host = Object.values((await container.inspect()).NetworkSettings.Networks)[0]?.IPAddress ?? '';
    await using _ = host === '' ? null : await joinNetwork(docker, network ?? name);
    let problem: string | null = 'it has no address';
    const answers = async (): Promise<boolean> => {
      problem = await dialProblem(host, name);
      return problem === null;
    };
    if (host !== '' && (await waitUntil(answers, { timeoutMs: reachTimeoutMs, everyMs: 200, signal }))) return;
    const fact = `this machine cannot reach a container at its address ${host} (${problem})`;
    const obstacle = await whyNoController(docker);
    if (obstacle === null) throw new NoRoute(fact);
    const range =
      network === undefined ? ', or choose another range, for example BALLOTPROOF_SUBNETS=10.42.0.0/16' : '';
    throw new OperatingError(
      'CONTAINERS_NOT_REACHABLE',
      `${fact}, which the clients of --system need. The command cannot move into a container, because ${obstacle}. ` +
        `Run it on the machine of the engine, or use --environment process. If a firewall or a VPN blocks the address, let it pass${range}.`,
    );
  } finally {
    await removeLabelled(docker, `${clusterLabel}=${name}`);
  }
}

/**
 * The same check in the networks of the running containers with `label`. One network that is reached is enough. Networks that no other
 * container may join prove nothing.
 * @throws OperatingError CONTAINERS_NOT_REACHABLE
 */
export async function reachLabelled(
  docker: Docker,
  { image, label }: Readonly<{ image: string; label: string }>,
  signal: AbortSignal,
): Promise<void> {
  const listed = await docker.listContainers({ filters: { label: [label] } });
  const endpoints = listed.flatMap(({ NetworkSettings }) => Object.values(NetworkSettings.Networks));
  const networks = new Set(endpoints.filter(({ IPAddress }) => IPAddress !== '').map(({ NetworkID }) => NetworkID));
  let failure: Error | null = null;
  for (const network of networks) {
    try {
      return await reachContainers(docker, { image, network }, signal);
    } catch (error) {
      if (refusalStatus(error) !== null) return;
      if (!(error instanceof OperatingError || error instanceof NoRoute)) throw error;
      failure = error;
    }
  }
  if (failure !== null) throw failure;
}

/** Null if the server at `host` sends `expected`. */
async function dialProblem(host: string, expected: string): Promise<string | null> {
  const signal = AbortSignal.timeout(dialTimeoutMs);
  try {
    let received = '';
    for await (const chunk of connect({ host, port, signal })) {
      received += String(chunk);
      if (received.length >= expected.length) break;
    }
    return received === expected ? null : 'another program answered';
  } catch (error) {
    if (signal.aborted) return 'no response';
    return error instanceof Error && 'code' in error ? String(error.code) : String(error);
  }
}
