import { type FoundNode, missingDisks, missingTunnels } from '#harness/cluster';
import { traitsOf } from '#harness/plan';
import type { Capability } from '#interfaces';
import type { Settings, SystemDefinition } from './definition.ts';
import { definedUpgrade } from './nodes/defined-upgrade.ts';
import { keepsData } from './nodes/keeps-data.ts';
import { canRunInContainers, externalNodes, hasPrograms, nodeForm } from './nodes/node-origins.ts';
import { areErasable, diskObstacle } from './nodes/shared-state.ts';
import { changeMethodOf } from './quorums/change-method.ts';
import { restsOnQuorums } from './quorums/cluster-quorums.ts';
import { takesQuorums } from './quorums/quorum-model.ts';
import { type DeclaredRole, declaredRoles } from './roles/declared-roles.ts';
import { asVoters, hasVolumes, storingNodes } from './roles/plan-roles.ts';

/** What a definition offers in an environment. */
export function capabilitiesOf(
  definition: SystemDefinition,
  environment: string,
  settings: Settings = definition.settings ?? {},
  { image, found = [] }: Readonly<{ image?: string | undefined; found?: readonly FoundNode[] }> = {},
): ReadonlySet<Capability> {
  const { start, quorums, needs } = definition;
  const roles = declaredRoles(definition);
  const followsQuorums = restsOnQuorums(roles.map((role) => ({ ...role.own, ...role })));
  const { isVirtual, hasContainers, isRemote = false } = traitsOf(environment);
  const isInContainers = hasContainers && canRunInContainers(definition);
  const form = nodeForm(definition, environment, image);
  const rolesWithData = (nodes: readonly FoundNode[]): typeof roles =>
    roles.filter((role) => keepsData(role.definition, form, settings) || (form === 'image' && hasVolumes(role, nodes)));
  const [withData, withKeptVotes] = [rolesWithData(found), rolesWithData(asVoters(definition, found))];
  const hasData = withData.length > 0;
  const changing = roles.filter((role) => role.definition.members !== undefined);
  // Whether the definition decides how a node starts. The run also owns the containers, disks and links of a Compose file.
  const isOwn = (isVirtual && form === 'program') || externalNodes(definition) === null;
  const isComposed = !isOwn && definition.compose !== undefined && !isRemote;
  const hasMachines = isVirtual || isOwn || isComposed;
  const isErasable = (role: DeclaredRole): boolean =>
    isOwn || (isComposed && areErasable(storingNodes(role, found), role.definition.data));
  const canHaveDisk = (role: DeclaredRole): boolean =>
    isVirtual || diskObstacle(storingNodes(role, found), role.definition.data) === null;
  const hasDisks = hasMachines && (!hasData || withData.some(canHaveDisk));
  const hasProcess = hasPrograms(definition) && start !== 'first-alone';
  // Claims are checked against fixed quorums. A pod gets no new container, so only its data can be erased.
  const changesMembers =
    changing.length > 0 &&
    definition.claims === undefined &&
    changing.every(isErasable) &&
    (!isRemote || changing.every((role) => withData.includes(role)));
  // A Compose file starts all its services, each with the peers that it names. So its cluster cannot grow or shrink.
  const canResize = changesMembers && isOwn && !isRemote;
  // A new container would lack what `post_start` has done.
  const keepsHooks = found.every(({ hasHooks = false, lacksUpgrade = false }) => !hasHooks || lacksUpgrade);
  const canChange = {
    'rolling-restart': isOwn || (isComposed && found.every(({ hasHooks = false }) => !hasHooks)),
    members: canResize,
    learners: canResize,
    reconfig: isOwn && !isRemote && definition.claims === undefined,
    unknown: false,
  };
  const offers: Readonly<Partial<Record<Capability, boolean>>> = {
    process: hasProcess,
    simulation: hasProcess || (canRunInContainers(definition) && definition.containers === undefined),
    container: canRunInContainers(definition),
    leader: roles.some((role) => role.definition.leader !== undefined),
    quorums: takesQuorums(definition),
    'known-quorums': followsQuorums && (quorums !== undefined || needs === 'majority'),
    'quorum-change': followsQuorums && takesQuorums(definition) && canChange[changeMethodOf(definition, settings)],
    clock: definition.containers === undefined || !hasContainers,
    suspension: true,
    deduplication: definition.deduplicates === true,
    agreement: definition.agreeSeconds !== undefined,
    data: hasData,
    // A node that forgets its votes breaks any quorums. Other roles may keep no data by design.
    // Marks promise that writes last, and a restart keeps the node's own files, except in a pod.
    persistence:
      definition.spoken !== undefined ||
      (definition.pasted !== undefined && !isRemote) ||
      roles.every((role) => !role.votes || withKeptVotes.includes(role)),
    'old-data': !isRemote && (isVirtual || roles.every((role) => !role.votes || isErasable(role))),
    disks: hasDisks,
    calls: definition.containers === undefined || isVirtual,
    shell: isInContainers || (isVirtual && form === 'image'),
    members: changesMembers,
    upgrade:
      (isOwn || (isComposed && keepsHooks)) && definedUpgrade(definition, settings, { form, isVirtual }) !== null,
    'bad-links': isVirtual || (isInContainers && hasMachines),
    'half-open': isVirtual || (hasContainers && !isRemote),
    // Docker has the names of a definition's own containers in /etc/hosts, where they cannot change. A role may still keep its address.
    'new-address': form === 'image' && (isVirtual || (definition.compose !== undefined && !isRemote)),
    'new-container': form === 'image' && definition.compose !== undefined && !isRemote,
    // Quorum faults also work without these two, so the plan has to know whether this machine has them.
    gate: !hasContainers || (hasMachines && !isRemote && missingTunnels() === null),
    power: hasData && (isVirtual || (hasDisks && !isRemote && missingDisks() === null)),
    supervision: isVirtual,
    'link-delay': hasMachines,
  };
  return new Set((Object.keys(offers) as Capability[]).filter((capability) => offers[capability]));
}
