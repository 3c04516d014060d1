import type { ImageSource, NodeImages } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import { imageSource } from '../nodes/versions.ts';
import { type DeclaredRole, declaredRoles } from './declared-roles.ts';
import { type DefinedNodes, declaredRoleOf } from './node-roles.ts';

/** By the name of the role. */
export type RoleImages = ReadonlyMap<string, ImageSource>;

/** The image of each role that has one. `asked`: an image from the command line. */
export function roleImages(definition: SystemDefinition, settings: Settings, asked: string | null): RoleImages {
  const roles = declaredRoles(definition);
  return new Map(
    roles.flatMap((role) => {
      const image = imageSource(role.definition, settings, takesAskedImage(role, roles) ? asked : null);
      return image === null ? [] : [[role.name, image] as const];
    }),
  );
}

/** An image on the command line replaces that of the top level, or of the only role. */
export function takesAskedImage({ own }: DeclaredRole, all: readonly DeclaredRole[]): boolean {
  return all.length === 1 || (own.image ?? own.packages ?? own.dockerfile) === undefined;
}

export function imagesByNode(cluster: DefinedNodes, images: RoleImages): NodeImages {
  return Object.fromEntries(
    cluster.nodes.flatMap((node) => {
      const image = images.get(declaredRoleOf(cluster, node).name);
      return image === undefined ? [] : [[node, image]];
    }),
  );
}
