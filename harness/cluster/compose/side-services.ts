import { isObject } from '#foundation';
import type { ComposeFile, ComposeService } from './compose-file.ts';
import { namedServices } from './project-nodes.ts';
import type { UserProject } from './read-project.ts';

/** Why a service cannot start. The first sentence has the cause, and others may have a remedy. Null: it can. */
export type ServiceObjection = (name: string) => string | null;

/** The runs of a hunt share one warning. */
const warned = new Set<string>();

/** The project without the services that cannot start and that nothing needs. It warns of each. */
export function withoutSideServices(
  project: UserProject,
  { tested, objectionTo }: Readonly<{ tested: readonly string[]; objectionTo: ServiceObjection }>,
  announce: (line: string) => void,
): UserProject {
  const { file, path } = project;
  const unfit = Object.keys(file.services).filter((name) => !tested.includes(name) && objectionTo(name) !== null);
  const gone = unneededServices(file, unfit, tested);
  if (gone.length === 0) return project;
  for (const name of gone) {
    const line = `warning: ${path}: ${name} is left out, because ${objectionTo(name)?.split('. ')[0]}.`;
    if (!warned.has(line)) announce(line);
    warned.add(line);
  }
  const services = Object.entries(file.services).flatMap(([name, service]) =>
    gone.includes(name) ? [] : [[name, withoutWaitFor(gone, service)] as const],
  );
  return { ...project, file: { ...file, services: Object.fromEntries(services) } };
}

/** Those of `unfit` that no `tested` service needs, not even through others. Pure. */
export function unneededServices(
  file: ComposeFile,
  unfit: readonly string[],
  tested: readonly string[],
): readonly string[] {
  const needed = new Set(tested);
  for (const name of needed) {
    const own = file.services[name] ?? {};
    const loose = unfit.filter((other) => own.depends_on?.[other]?.required === false || isLabelledFor(own, other));
    const services = { ...file.services, [name]: withoutWaitFor(loose, own) };
    for (const other of namedServices(name, { services })) needed.add(other);
  }
  return unfit.filter((name) => !needed.has(name));
}

/** A proxy that finds its services by their labels stands before them, even if they wait for it. */
function isLabelledFor({ labels }: ComposeService, proxy: string): boolean {
  const keys = Array.isArray(labels) ? labels.map(String) : Object.keys(isObject(labels) ? labels : {});
  return keys.some((key) => key.startsWith(`${proxy}.`));
}

function withoutWaitFor(others: readonly string[], service: ComposeService): ComposeService {
  const { depends_on: needed, links } = service;
  const stays = (name: unknown): boolean => !others.includes(String(name).replace(/:.*/, ''));
  return {
    ...service,
    ...(needed && { depends_on: Object.fromEntries(Object.entries(needed).filter(([name]) => stays(name))) }),
    ...(Array.isArray(links) && { links: links.filter(stays) }),
  };
}
