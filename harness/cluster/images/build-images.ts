import { type PlannedTest, traitsOf } from '#harness/plan';
import type { ImageSource, System } from '#interfaces';
import { plannedNeeds } from '#nemesis';
import { buildOf, ownImage } from '../compose/built-images.ts';
import { buildImage } from '../compose/compose-build.ts';
import { socketObjection } from '../compose/mounts.ts';
import { type ProjectSource, readProject } from '../compose/read-project.ts';
import { withoutSideServices } from '../compose/side-services.ts';
import { type Engine, engineOrThrow } from '../docker/engine.ts';
import { ensureNodeImage } from '../docker/node-image.ts';
import { missingTunnels, needsRelay, tunnelPackages } from '../docker/relay/relayed-links.ts';
import { pulledImage, systemImage } from '../docker/system-image.ts';
import { isSupervised } from '../simulated/supervise-run.ts';
import { eachImage, imageSources } from './each-image.ts';

/** `drawsFaults`: later runs may have other faults than this plan. */
type BuildRequest = Readonly<{
  store: string;
  drawsFaults: boolean;
  announce(line: string): void;
  signal: AbortSignal;
}>;

/** Builds or pulls the images of a test, so that its runs find them in the caches. It starts no node. @throws OperatingError */
export async function buildImages(test: PlannedTest, request: BuildRequest): Promise<void> {
  const { plan, system } = test;
  const { container: setup } = system;
  const { store, drawsFaults, announce, signal } = request;
  const { hasContainers, isRemote = false } = traitsOf(plan.environment);
  if (setup === undefined) return;
  if (isSupervised(test) && system.process === undefined) {
    const { prepareServices } = await import('../simulated/prepare-services.ts');
    await prepareServices(system, { store, announce, signal, pinned: {}, hasDiskFaults: false });
  }
  if (!hasContainers || isRemote) return;
  const engine = await engineOrThrow();
  await ensureNodeImage(engine, () => announce('building the node image (needed once for these sources) ...'), signal);
  if ('compose' in setup.image) await buildServices(engine, system, setup.image, request);
  const build = async (source: ImageSource, { owner }: Readonly<{ owner: string }>): Promise<void> => {
    await using _held = await systemImage(engine, { system: owner, source, store, announce }, signal);
  };
  await eachImage(system, imageSources(setup), build);
  await eachImage(system, system.upgrade?.images, build);
  const hasBadLinks = drawsFaults || plannedNeeds(plan.schedule).has('bad-links');
  const links = { ...plan, hasBadLinks, hasScenes: plan.schedule.kind === 'scenes' };
  if (!('containers' in setup.image) && needsRelay(system, links) && missingTunnels() === null)
    await build({ packages: tunnelPackages }, { owner: 'the tunnels between nodes' });
}

async function buildServices(
  engine: Engine,
  { nodes, look, secrets = {} }: System,
  source: ProjectSource,
  { store, announce, signal }: BuildRequest,
): Promise<void> {
  const whole = await readProject(source, secrets);
  const tested = [...(look?.services ?? nodes), ...(source.jobs ?? [])];
  const objectionTo = (service: string): string | null => socketObjection(whole.file.services[service] ?? {});
  const project = withoutSideServices(whole, { tested, objectionTo }, () => undefined);
  const built = new Set<string>();
  for (const [name, service] of Object.entries(project.file.services)) {
    const build = buildOf(service, project.file);
    if (build === undefined) await pulledImage(engine, service.image ?? '', { announce, signal });
    else if (!built.has(ownImage(build))) {
      built.add(ownImage(build));
      announce(`building the image of ${name} ...`);
      await buildImage(build, project, { ...engine, secrets, store, platform: service['platform'], signal });
    }
  }
}
