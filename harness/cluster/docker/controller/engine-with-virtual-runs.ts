import { type Engine, findEngine, isEngine } from '../engine.ts';
import { hostLabel } from '../labels.ts';
import { virtualHostname, whyNoController } from './controller-place.ts';

/** The engine, if it has objects of controllers in its virtual machine. Only a command in that machine can tell whether they are alive. */
export async function engineWithVirtualRuns(): Promise<Engine | null> {
  const engine = await findEngine();
  if (!isEngine(engine) || !engine.isInVirtualMachine) return null;
  const { docker } = engine;
  if ((await whyNoController(docker)) !== null) return null;
  const filters = { label: [`${hostLabel}=${virtualHostname()}`] };
  const found = await Promise.all([docker.listContainers({ all: true, filters }), docker.listNetworks({ filters })]);
  return found.flat().length > 0 ? engine : null;
}
