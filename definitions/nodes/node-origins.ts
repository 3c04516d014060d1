import { type NodeForm, traitsOf } from '#harness/plan';
import type { ExternalNodes } from '#interfaces';
import type { SystemDefinition } from '../definition.ts';
import { declaredRoles, declaredServices } from '../roles/declared-roles.ts';
import { hasDefaultVersion } from './versions.ts';

/** The value of `--image` with which the simulator runs the image of a definition that also has a program. No image has this name. */
export const ownImage = '.';

/**
 * Whether the nodes of a run start from the image of the definition or as its program. Planning chooses here, and only here. `image`: the
 * value of `--image`.
 */
export function nodeForm(definition: SystemDefinition, environment: string, image: string | null = null): NodeForm {
  const prefersImage = canRunInContainers(definition) && (image !== null || definition.start === 'first-alone');
  const has = { image: canRunInContainers(definition), program: hasPrograms(definition) && !prefersImage };
  const { starts } = traitsOf(environment);
  return starts.find((form) => has[form]) ?? starts[0];
}

/** Whether each role has a command for a local process. */
export function hasPrograms(definition: SystemDefinition): boolean {
  return declaredRoles(definition).every((role) => role.definition.process !== undefined);
}

/** Whether each role has an image, or containers that are defined elsewhere. */
export function canRunInContainers(definition: SystemDefinition): boolean {
  return declaredRoles(definition).every((role) => hasContainers(role.definition));
}

function hasContainers(definition: SystemDefinition): boolean {
  const { packages, image, dockerfile, compose, containers } = definition;
  return (
    hasDefaultVersion(definition) ||
    [packages, image, dockerfile, compose, containers].some((origin) => origin !== undefined)
  );
}

const externals = new WeakMap<SystemDefinition, ExternalNodes | null>();

/** The externally defined nodes of a definition, always as the same object; null if it provides an image. */
export function externalNodes(definition: SystemDefinition): ExternalNodes | null {
  if (!externals.has(definition)) externals.set(definition, externalSource(definition));
  return externals.get(definition) ?? null;
}

/** Returns `changed`, which has the nodes of `definition`. So Compose is not asked about them again. */
export function withNodesOf(definition: SystemDefinition, changed: SystemDefinition): SystemDefinition {
  externals.set(changed, externalNodes(definition));
  return changed;
}

function externalSource(definition: SystemDefinition): ExternalNodes | null {
  const { compose, containers, profiles, jobs } = definition;
  const selected = declaredServices(definition);
  if (compose !== undefined)
    return {
      compose: [compose].flat(),
      isList: typeof compose !== 'string',
      ...(profiles !== undefined && { profiles }),
      ...(jobs !== undefined && { jobs }),
      ...selected,
    };
  return containers === undefined ? null : { containers, ...selected };
}
