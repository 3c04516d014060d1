import { commitOf, type Secrets } from '#foundation';
import type { EndedRun, SystemVersion } from '#interfaces';
import type { Settings } from './definition.ts';
import type { LoadedDefinition } from './definition-file.ts';
import { declaredRoles } from './roles/declared-roles.ts';
import { roleImages } from './roles/role-images.ts';
import { systemBuild } from './system-build.ts';

/** `image`: the value of `--image`. `isUnpacked`: the nodes run the unpacked programs of their version (default: false). */
type Nodes = Readonly<{
  settings: Settings;
  image: string | null;
  runsImage: boolean;
  isUnpacked?: boolean;
  secrets: Secrets;
  run?: EndedRun | undefined;
}>;

/** What is known about the code that the nodes of a run execute. */
export async function systemVersion(
  loaded: LoadedDefinition,
  { settings, image: asked, runsImage, isUnpacked = false, secrets, run }: Nodes,
): Promise<SystemVersion> {
  const { name, source, definition, isBundled = false } = loaded;
  // The folder of a bundled definition has the commit of Ballotproof.
  const commit = isBundled ? null : await commitOf(source);
  const images = runsImage ? [...roleImages(definition, settings, asked).values()] : [];
  const names = new Set(images.flatMap((image) => ('name' in image ? image.name : [])));
  const { version = '' } = settings;
  // A version that selects the image says nothing about an installed program, or about another image.
  const selectsImage =
    definition.versions !== undefined ||
    [definition, ...declaredRoles(definition).map(({ own }) => own)].some(
      ({ image }) => image?.includes('{version}') === true,
    );
  const isInUse = !selectsImage || isUnpacked || (runsImage && asked === null);
  const built = { settings, images: runsImage ? images : null, isUnpacked, secrets, run };
  return {
    name,
    ...(commit !== null && { commit }),
    ...(await systemBuild(loaded, built).catch(() => null)),
    ...(version !== '' && isInUse && { version }),
    ...(names.size > 0 && { image: [...names].join(', ') }),
  };
}
