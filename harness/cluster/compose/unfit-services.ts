import { UsageError } from '#foundation';
import { simulationObjection } from '../simulated/simulation-objection.ts';
import { socketObjection } from './mounts.ts';
import { namedServices } from './project-nodes.ts';
import type { UserProject } from './read-project.ts';
import { roleServices } from './role-services.ts';
import { unneededServices } from './side-services.ts';
import type { StackService } from './stack-service.ts';

/** `aside`: why a service gets no role, as the rest of a sentence. `notSimulated`: why the system only runs in Docker. */
export type UnfitServices = Readonly<{ aside: ReadonlyMap<string, string>; notSimulated: readonly string[] }>;

/** What a run would refuse or leave out. @throws UsageError if the system needs a service that no environment can test */
export function unfitServices(
  project: UserProject,
  all: readonly StackService[],
  hasHttpCheck: (service: StackService) => boolean,
): UnfitServices {
  const { file, path } = project;
  const asRun = {
    ...project,
    ...roleServices(project, { services: all.map(({ name }) => name), ofRoles: { restarting: [] } }),
  };
  const objectionTo = ({ name, given }: StackService): string | null =>
    socketObjection(given) ?? simulationObjection(asRun, asRun.replicas?.get(name)?.[0] ?? name);
  const unfit = all.filter((service) => objectionTo(service) !== null);
  const fit = all.filter((service) => !unfit.includes(service));
  const uses = (name: string): readonly string[] => namedServices(name, file);
  const mayServe = (service: StackService): boolean =>
    service.published.length > 0 || hasHttpCheck(service) || service.given.network_mode === 'host';
  // Nothing names the application, and still the system needs it.
  const hasApplication = fit.some(
    (one) => uses(one.name).length > 0 && (mayServe(one) || one.isBuilt || 'labels' in one.given),
  );
  const isMain = (one: StackService): boolean =>
    fit.length === 0 || (mayServe(one) && (one.isBuilt || (!hasApplication && uses(one.name).length > 0)));
  const namesOf = (services: readonly StackService[]): readonly string[] => services.map(({ name }) => name);
  const spare = unneededServices(file, namesOf(unfit), namesOf([...fit, ...unfit.filter(isMain)]));
  const aside = new Map<string, string>();
  const notSimulated: string[] = [];
  for (const service of all) {
    const { name, given } = service;
    const objection = objectionTo(service);
    const hasSocket = socketObjection(given) !== null;
    const hasNetwork = (given.network_mode ?? 'bridge') === 'bridge';
    if (!hasNetwork) aside.set(name, 'has no network of its own, so it gets no faults');
    if (objection === null) continue;
    if (spare.includes(name))
      aside.set(name, `is left out${hasSocket ? '' : ' of simulated runs'}, because ${objection.split('. ')[0]}`);
    else if (hasSocket) throw new UsageError(`${path}: the system needs ${name}, but ${objection}.`);
    else if (!hasNetwork && isMain(service))
      throw new UsageError(
        `${path}: the system needs ${name}, but it has "network_mode: ${given.network_mode}". Remove that, and let the services reach each other by name.`,
      );
    else notSimulated.push(`${name} cannot be simulated: ${objection}, or use --environment docker.`);
  }
  return { aside, notSimulated };
}
