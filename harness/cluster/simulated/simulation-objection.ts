import type { UserProject } from '../compose/read-project.ts';
import { objectionTo } from './compose-keys.ts';
import { mountObjection } from './compose-mounts.ts';

/** Why the keys or the mounts of a service cannot be simulated, and what to do; null: they can. */
export function simulationObjection(project: UserProject, name: string): string | null {
  return objectionTo(name, project.file.services[name] ?? {}) ?? mountObjection(project, name);
}
