import { OperatingError, UsageError } from '#foundation';
import { type RunPlan, type TestedSystem, traitsOf, usualEnvironment } from '#harness/plan';
import type { Capabilities, Environment, SystemProfile } from '#interfaces';
import { plannedWords } from '#nemesis';
import { CannotSimulate, whyNoSimulatingContainer } from './docker/controller/cannot-simulate.ts';
import { DockerEnvironment } from './docker/docker-environment.ts';
import { findEngine, isEngine } from './docker/engine.ts';
import { KubernetesEnvironment } from './kubernetes/kubernetes-environment.ts';
import { ProcessEnvironment } from './process/process-environment.ts';

const docker = new DockerEnvironment({ announce: (line) => void process.stderr.write(`${line}\n`) });

/** The environments with real nodes. A system that can be simulated brings its own `sim`. */
export const environments: readonly Environment[] = [docker, new ProcessEnvironment(), new KubernetesEnvironment()];

/** The default for `--environment`, with the reason: `docker` if a container engine can be used, else `process`. */
export async function defaultEnvironment(): Promise<
  Readonly<{ name: string; reason: string; spoiledBy?: string | undefined }>
> {
  const found = await findEngine();
  if (!isEngine(found))
    return { name: 'process', reason: found.reason, ...(found.spoiledBy && { spoiledBy: found.spoiledBy }) };
  try {
    await docker.prepare();
    return { name: 'docker', reason: `Docker ${found.version} answers` };
  } catch (error) {
    if (!(error instanceof OperatingError)) throw error;
    return { name: 'process', reason: `Docker ${found.version} answers, but ${error.message}` };
  }
}

/** The default for `--environment` among those in which `system` runs, with the reason. @throws UsageError if this machine has none */
export async function environmentFor(system: TestedSystem): ReturnType<typeof defaultEnvironment> {
  const usual = usualEnvironment(system);
  const { name, reason, spoiledBy } = traitsOf(usual).hasContainers
    ? await defaultEnvironment()
    : { name: usual, reason: `the definition of ${system.name} specifies no image`, spoiledBy: undefined };
  if (!system.runsIn(name))
    throw new UsageError(`${system.name} runs in containers only, and ${reason}`, { spoiledBy });
  return { name, reason };
}

/**
 * The environment with this name. `faults`: the faults that it must support, as `kind` or `kind:variant`.
 * @throws UsageError when it cannot run here, or cannot inject one of them; CannotSimulate
 */
export async function environmentNamed(
  name: string,
  faults: readonly string[] = [],
  profile: Pick<SystemProfile, 'simulation' | 'hidesClocks'> = {},
): Promise<Environment> {
  return (await checkedEnvironment(name, faults, profile)).environment;
}

/** The same with the kinds of faults that it refuses on this machine. @throws like `environmentNamed` */
export async function checkedEnvironment(
  name: string,
  faults: readonly string[],
  { simulation, hidesClocks = false }: Pick<SystemProfile, 'simulation' | 'hidesClocks'>,
): Promise<Readonly<{ environment: Environment; refused: readonly string[] }>> {
  const environment = traitsOf(name).isVirtual
    ? await simulation?.()
    : environments.find((candidate) => candidate.name === name);
  if (environment === undefined) throw new UsageError(`this version has no environment "${name}".`);
  const capabilities = await environment.capabilities({ hidesClocks });
  if (!capabilities.available && traitsOf(name).isVirtual) {
    const refusal = new CannotSimulate(capabilities.remedies.join(' '));
    const obstacle = await whyNoSimulatingContainer();
    if (obstacle === null) throw refusal;
    throw new UsageError(`${refusal.fact}. The command cannot move into a container, because ${obstacle}.`);
  }
  refuseMissingFaults(name, capabilities, faults);
  return { environment, refused: Object.keys(capabilities.missing) };
}

/** Checks the capabilities of an environment. @throws UsageError with the remedy when it cannot inject one of `faults` */
export function refuseMissingFaults(
  name: string,
  { available, remedies, missing, spoiledBy }: Capabilities,
  faults: readonly string[],
): void {
  if (!available)
    throw new UsageError(`environment "${name}" cannot be used here: ${remedies.join(' ')}`, { spoiledBy });
  for (const fault of faults) {
    const reason = missing[fault] ?? missing[fault.split(':')[0] ?? ''];
    if (reason === undefined) continue;
    const instead = reason.endsWith('use sudo')
      ? ' With --environment sim, a definition gets these faults without root.'
      : '';
    throw new UsageError(
      `environment "${name}" does not support "${fault}" faults on this machine: ${reason}.${instead}`,
    );
  }
}

/** The faults that the run's environment must support. */
export function faultsOfPlan({ schedule }: Pick<RunPlan, 'schedule'>): readonly string[] {
  return [...new Set(schedule.steps.flatMap(({ plan }) => plannedWords(plan)))];
}
