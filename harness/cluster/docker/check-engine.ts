import { errorLine, failedStage, NoRoute } from '#foundation';
import { composeRemedy, findCompose } from '../compose/compose-command.ts';
import type { Requirement } from '../requirement.ts';
import { type Engine, findEngine, isEngine } from './engine.ts';
import { engineRemedy } from './engine-error.ts';
import { ensureNodeImage } from './node-image.ts';
import { workingPacketFilter } from './packet-filter.ts';
import { reachContainers } from './reach-containers.ts';

/** A request to start a small cluster from the node image `image`: as it is, from a Dockerfile, or from a Compose file that builds it. */
export type EngineTrial = Readonly<{ origin: 'image' | 'dockerfile' | 'compose'; image: string; signal: AbortSignal }>;

/** `tryCluster` throws if the cluster fails. */
export type EngineCheck = Readonly<{
  tryCluster(trial: EngineTrial): Promise<void>;
  announce(line: string): void;
  signal: AbortSignal;
}>;

/** `basics` ends at the first thing that a run in Docker lacks. `extras`: those that only some definitions need. */
export type EngineRequirements = Readonly<{ basics: readonly Requirement[]; extras: readonly Requirement[] }>;

export const engineName = 'container engine';
export const addressesName = 'container addresses';
export const clusterName = 'test cluster';

const trialTimeoutMs = 180_000;

/** Takes the steps of a run in Docker. Only the node image stays, which the first run would build too. */
export async function checkEngine(check: EngineCheck): Promise<EngineRequirements> {
  const engine = await findEngine();
  if (!isEngine(engine)) {
    const detail = `${engine.reason}. ${engine.remedy}`;
    return { basics: [{ what: engineName, state: 'absent', detail }], extras: [await checkCompose(null)] };
  }
  const { basics, trial } = await checkBasics(engine, check);
  const builds = trial?.('dockerfile', { what: 'image builds', detail: 'built and started a Dockerfile' }) ?? [];
  return { basics, extras: (await Promise.all([builds, checkCompose(trial)])).flat() };
}

type Trial = (origin: EngineTrial['origin'], success: Omit<Requirement, 'state'>) => Promise<Requirement>;

/** `trial` is null unless clusters work from here. */
async function checkBasics(
  engine: Engine,
  { tryCluster, announce, signal }: EngineCheck,
): Promise<Readonly<{ basics: readonly Requirement[]; trial: Trial | null }>> {
  const { docker, version, apiVersion, kernel, architecture } = engine;
  const basics: Requirement[] = [
    { what: engineName, state: 'ok', detail: `${version}, API ${apiVersion}, kernel ${kernel}, ${architecture}` },
  ];
  let what = 'node image';
  try {
    const image = await ensureNodeImage(engine, () => announce('building the node image ...'), signal);
    basics.push({ what, state: 'ok', detail: image });
    what = 'packet filter';
    const isNft = (await workingPacketFilter(docker, image)) === 'nft';
    basics.push({
      what,
      state: 'ok',
      detail: isNft ? 'nftables' : 'legacy iptables, because nftables does not work here',
    });
    what = addressesName;
    await reachContainers(docker, { image }, signal);
    basics.push({ what, state: 'ok', detail: 'this machine reaches containers at their addresses, as --system needs' });
    const trial: Trial = (origin, success) =>
      tryCluster({ origin, image, signal: AbortSignal.any([signal, AbortSignal.timeout(trialTimeoutMs)]) }).then(
        () => ({ what: success.what, state: 'ok', detail: success.detail }),
        (error: unknown) => ({ what: success.what, state: 'absent', detail: complaintIn(error) }),
      );
    const detail = 'started two nodes in a closed network; a partition and a kill took effect';
    const cluster = await trial('image', { what: clusterName, detail });
    return { basics: [...basics, cluster], trial: cluster.state === 'ok' ? trial : null };
  } catch (error) {
    const rest: readonly Requirement[] =
      error instanceof NoRoute
        ? [
            {
              what: clusterName,
              state: 'untried',
              detail: `${error.fact}, so commands with --system move into a container`,
            },
          ]
        : [{ what, state: 'absent', detail: complaintIn(error) }];
    return { basics: [...basics, ...rest], trial: null };
  }
}

async function checkCompose(trial: Trial | null): Promise<Requirement> {
  const what = 'Compose';
  const found = await findCompose();
  if (found === null) return { what, state: 'absent', detail: `only needed to test Compose files. ${composeRemedy}` };
  const name = `${[found.file, ...found.args].join(' ')} ${found.version}`;
  if (trial === null) return { what, state: 'untried', detail: `${name}; no cluster could be started from here` };
  return trial('compose', { what, detail: `${name} built and started two services` });
}

function complaintIn(error: unknown): string {
  return errorLine(error)
    .replaceAll(` ${engineRemedy}`, '')
    .replace(`${failedStage('image')} `, '');
}
