/** The nodes of a run may begin as an earlier build. An upgrade then starts the definition of the run on their data. */

import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '#foundation';
import type { ContainerSetup, ProcessSetup, System, Upgrade } from '#interfaces';
import { declaredRoles } from '../roles/declared-roles.ts';
import { keepsData } from './keeps-data.ts';
import { externalNodes } from './node-origins.ts';
import type { Launch } from './shared-launch.ts';

type Setups = Pick<System, 'process' | 'container'>;

/** Each node starts as `first` says until it is among the `upgraded`, and then as `own` says. */
export function withFirstBuild(
  { first, own }: Readonly<Record<'first' | 'own', Setups>>,
  upgraded: Set<string>,
): Setups & Readonly<{ upgrade: Upgrade }> {
  const upgrade: Upgrade = { text: 'the tested build', isAtOnce: true, nodes: upgraded };
  if (first.process !== undefined && own.process !== undefined)
    return { upgrade, process: changingProcess([first.process, own.process], upgraded) };
  if (first.container === undefined || own.container === undefined)
    throw new UsageError('one build runs images and the other one programs, so they cannot share their data.');
  const [before = {}, after = {}] = [first.container, own.container].map(({ image }) =>
    'byNode' in image ? image.byNode : {},
  );
  const changed = Object.entries(after).filter(([node, image]) => !isDeepStrictEqual(image, before[node]));
  return {
    upgrade: { ...upgrade, ...(changed.length > 0 && { images: Object.fromEntries(changed) }) },
    container: changingContainer([first.container, own.container], upgraded),
  };
}

/** Why the nodes of `own` cannot take the place of those of `first`, as a clause. Null: they can. */
export function firstBuildObstacle({ first, own }: Readonly<Record<'first' | 'own', Launch>>): string | null {
  const differ = (partOf: (launch: Launch) => unknown): boolean => !isDeepStrictEqual(partOf(first), partOf(own));
  if (first.form !== own.form) return 'only one of the builds runs images';
  if (own.form === 'image' && [first, own].some(({ definition }) => externalNodes(definition) !== null))
    return 'the nodes come from Compose or are running already';
  if (own.form === 'program' && differ(({ definition, settings }) => definition.versions && settings['version']))
    return 'the builds have different values of "version"';
  if (differ(({ definition }) => [definition.ports, declaredRoles(definition).map(({ name }) => name)]))
    return 'the builds have different roles or ports';
  const dataOf = ({ definition, form, settings }: Launch): unknown =>
    declaredRoles(definition).map((role) =>
      form === 'image' ? role.definition.data : keepsData(role.definition, form, settings),
    );
  return differ(dataOf) ? 'the builds keep their data in different folders' : null;
}

function changingProcess([first, own]: readonly [ProcessSetup, ProcessSetup], upgraded: Set<string>): ProcessSetup {
  const of = (node: string): ProcessSetup => (upgraded.has(node) ? own : first);
  return {
    ...first,
    hasNamedProcesses: first.hasNamedProcesses === true || own.hasNamedProcesses === true,
    reachesOutside: first.reachesOutside === true && own.reachesOutside === true,
    files: (start) => of(start.node).files?.(start) ?? {},
    command: (start) => of(start.node).command(start),
  };
}

function changingContainer(
  [first, own]: readonly [ContainerSetup, ContainerSetup],
  upgraded: Set<string>,
): ContainerSetup {
  const of = (node: string): ContainerSetup => (upgraded.has(node) ? own : first);
  return {
    ...first,
    reachesOutside: first.reachesOutside === true && own.reachesOutside === true, // both builds use one network
    environment: (node) => of(node.name).environment(node),
    files: (node) => of(node.name).files(node),
    script: (node, ...rest) => of(node.name).script(node, ...rest),
    progressScript: (node) => of(node.name).progressScript(node),
  };
}
