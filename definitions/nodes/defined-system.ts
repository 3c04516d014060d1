import type { ProbeKey } from '#checker';
import { hiddenSecrets, type Secrets } from '#foundation';
import { localReadWorkload } from '#harness/run';
import type { ClusterNode, NodeAddress, NodesInRoles, Receipt, StateDigest, System } from '#interfaces';
import { leaderNodes } from '#nemesis';
import type { QuorumSystem } from '#quorums';
import { usualAliases } from '#workloads';
import { definedClaims } from '../claims/defined-claims.ts';
import { LeaseHandles } from '../clients/lease-handles.ts';
import { PassingEndpoint } from '../clients/passing-endpoint.ts';
import { SessionEndpoint, textOf, within } from '../clients/session-endpoint.ts';
import { type WitnessedSession, witnessed } from '../clients/witnessed-session.ts';
import { repeatCheck } from '../commands/repeat-check.ts';
import { customFaultsOf, withoutSecrets } from '../custom-faults.ts';
import { attemptAction } from '../defined-actions.ts';
import type { Settings, SystemDefinition } from '../definition.ts';
import { changeMethodOf } from '../quorums/change-method.ts';
import { clusterQuorums } from '../quorums/cluster-quorums.ts';
import { quorumSettings } from '../quorums/declared-quorums.ts';
import { declaresMembers } from '../roles/declared-roles.ts';
import { declaredRoleOf } from '../roles/node-roles.ts';
import { customWorkloadsOf, finalCheckOf } from '../workload-definition.ts';
import { type DefinedUpgrade, upgradeOfNodes } from './defined-upgrade.ts';
import { withFirstBuild } from './first-build.ts';
import { type NextStarts, nextStarts } from './next-starts.ts';
import { canRunInContainers, hasPrograms } from './node-origins.ts';
import { type NodePlaces, nodePlaces } from './node-places.ts';
import { containerSetup, processSetup } from './node-setups.ts';
import { digestOf, statusOf } from './own-state.ts';
import { possibleImages } from './possible-images.ts';
import { ProbeErrors } from './probe-errors.ts';
import { readSecrets } from './secrets.ts';
import { SentRequests } from './sent-requests.ts';
import { startUp } from './start-up.ts';
import { tearsNoWrites } from './tears-no-writes.ts';
import { imageSource } from './versions.ts';

export type DefinedSystemParts = NodesInRoles &
  Readonly<{
    name: string;
    definition: SystemDefinition;
    settings: Settings;
    workload: string;
    /** Overrides the image of the definition; null: no override. */
    image: string | null;
    /** Whether the nodes run the image, although the environment could start the program (default: false). */
    runsImage?: boolean;
    /** The setting `version`, if the nodes run its unpacked programs (default: they do not). */
    unpackedVersion?: string | undefined;
    /** The declared quorums with which the nodes start (default: none). */
    quorums?: QuorumSystem | null;
    /** As in the plan, with the quorums to which the nodes change. */
    everyNode?: NodesInRoles | undefined;
    laterQuorums?: readonly QuorumSystem[];
    portOf?: NonNullable<System['portOf']>;
    /** Whether other nodes stand in for one that refuses a client as a follower (default: it has to answer itself). */
    acceptsFollowers?: boolean;
    /** Those that the definition does not declare (default: none). */
    secrets?: Secrets;
    /** Default: none. */
    upgrade?: DefinedUpgrade | null;
    /** The build with which the nodes begin (default: that of `definition`). */
    firstBuild?: Readonly<{ definition: SystemDefinition; settings: Settings }> | undefined;
  }>;

/** What the steps of `definedSystem` share. Unlike those of `parts`, its `settings` have the declared secrets, which are the `variables`. */
export type SystemState = NodePlaces &
  Pick<DefinedSystemParts, 'name' | 'definition' | 'settings'> &
  Readonly<{
    parts: DefinedSystemParts;
    next: NextStarts;
    requests: SentRequests;
    /** The latest command of each node, as it was filled in. */
    commands: Map<string, string>;
    variables: Settings;
    secrets: Secrets;
    roleOf: (node: string) => SystemDefinition;
    servesClients: (address: NodeAddress) => boolean;
    askDigest: (address: NodeAddress) => Promise<StateDigest>;
    explain: (error: unknown) => string;
  }>;

const logMegabytesDefault = 256;

/** A system as the harness runs it, from its definition and the settings of a run. @throws UsageError when a secret is not set */
export function definedSystem(given: DefinedSystemParts): System {
  const state = systemState(given);
  const { parts, name, definition, secrets } = state;
  const setups = nodeSetups(state);
  return {
    name,
    nodes: parts.nodes,
    roles: parts.roles,
    settings: parts.settings,
    ...(given.everyNode !== undefined && { firstMembers: { nodes: given.nodes, roles: given.roles } }),
    quorums: clusterQuorums(given, given.quorums ?? null, definition.needs),
    ...(definition.memoryMegabytes !== undefined && { memoryBytes: definition.memoryMegabytes * 2 ** 20 }),
    needsFolderSync: definition.needsFolderSync === true,
    startsSynced: definition.spoken !== undefined,
    // Marks ask whether acknowledged data survives. Some databases promise to start on a torn file only after a repair.
    ...(tearsNoWrites(definition) && { startsSynced: true, tearsNoWrites: true }),
    allowedExits: definition.allowedExits ?? [],
    logBytes: (definition.logMegabytes ?? logMegabytesDefault) * 2 ** 20,
    secrets,
    allowedAssertions: definition.allowedAssertions ?? [],
    hidesClocks: true,
    possibleImages: () => possibleImages(definition, parts.settings, parts.image),
    ...(parts.portOf !== undefined && { portOf: parts.portOf }),
    ...definedClaims(definition, parts, secrets),
    ...startUp(state),
    lacksCreate: definition.lacksCreate,
    askSettings: async (first, removed) =>
      definition.askSettings?.({ ...state.at(first), ...(removed && { removed }) }),
    ...probesAndClients(state),
    ...checkAtEnd(state),
    ...declaredFaults(state),
    ...setups,
  };
}

function systemState(given: DefinedSystemParts): SystemState {
  const { name, definition, quorums = null, everyNode } = given;
  const parts = { ...given, ...everyNode, settings: { ...given.settings, ...quorumSettings(quorums) } };
  const variables = readSecrets(name, definition);
  const secrets = { ...parts.secrets, ...variables };
  const settings = { ...parts.settings, ...variables };
  const next = nextStarts(given, parts);
  const requests = new SentRequests(secrets);
  const places = nodePlaces(parts, next, requests);
  const { digest } = definition;
  return {
    ...places,
    name,
    definition,
    settings,
    parts,
    next,
    requests,
    commands: new Map(),
    variables,
    secrets,
    roleOf: (node) => declaredRoleOf(parts, node).definition,
    servesClients: ({ node }) => declaredRoleOf(parts, node).servesClients,
    askDigest: async (address) => digestOf(await digest?.(places.at(address), settings), secrets),
    explain: (error) => hiddenSecrets(textOf(error), secrets),
  };
}

function nodeSetups({
  parts,
  secrets,
  next,
  started,
  commands,
}: SystemState): Pick<System, 'container' | 'process' | 'upgrade'> {
  const { firstBuild, quorums = null } = parts;
  const setupsOf = (build: DefinedSystemParts, starts: NextStarts): Pick<System, 'container' | 'process'> => {
    const hasImage =
      canRunInContainers(build.definition) || imageSource(build.definition, build.settings, null) !== null;
    const container = hasImage ? containerSetup(build, secrets, starts, commands) : null;
    const runsProgram = hasPrograms(build.definition) && parts.runsImage !== true;
    return {
      ...(container !== null && { container }),
      ...(runsProgram && { process: processSetup(build, secrets, starts, { started, commands }) }),
    };
  };
  const own = setupsOf(parts, next);
  if (firstBuild === undefined) return own;
  const chosenOf = (): Settings => ({ ...firstBuild.settings, ...quorumSettings(quorums) });
  const first = setupsOf({ ...parts, ...firstBuild, image: null }, { ...next, chosenOf });
  return withFirstBuild({ first, own }, next.upgraded);
}

function probesAndClients(state: SystemState): Pick<System, 'connect' | 'status' | 'digest' | 'probes' | 'endProbes'> {
  const { parts, definition, settings, variables, next, roleOf, at, amongAll, servesClients, askDigest } = state;
  const mayLead = leaderNodes(parts);
  const probeErrors = new ProbeErrors(state.explain);
  const declared = new Set<ProbeKey>(
    (['leader', 'digest', 'localRead'] as const).filter((key) =>
      [definition, ...mayLead.map(roleOf)].some((role) => role[key] !== undefined),
    ),
  );
  const open = async (address: NodeAddress, workload: string): Promise<WitnessedSession> => {
    // A session may outlive a change of the members, and a new one may lead.
    const session = await openSession({ definition, probeErrors }, workload, amongAll(address), {
      ...next.chosenOf(address.node),
      ...variables,
    });
    if (session.hasRevisions === true) declared.add('revision');
    return session;
  };
  return {
    connect: connector(state, open),
    status: async (address, timeoutMs) => {
      const { node } = address;
      const { leader } = roleOf(node);
      if (leader === undefined) return null;
      return probeErrors
        .watch('leader', node, () => within(leader(at(address), settings), timeoutMs))
        .then(
          (leads) =>
            mayLead.includes(node) ? statusOf(node, leads) : { ...statusOf(node, false), leadsRole: Boolean(leads) },
          () => null,
        );
    },
    ...(definition.digest !== undefined && {
      digest: async (address, timeoutMs) =>
        servesClients(address)
          ? probeErrors.watch('digest', address.node, () => within(askDigest(address), timeoutMs)).catch(() => null)
          : null,
    }),
    probes: () => ({ declared: [...declared], errors: probeErrors.all }),
    endProbes: state.endProbes,
  };
}

function connector(
  { parts, definition, secrets, directory, servesClients }: SystemState,
  open: (address: NodeAddress, workload: string) => Promise<WitnessedSession>,
): System['connect'] {
  const [firstWorkload = ''] = parts.workload.split(',');
  const handles = 'leases' in customWorkloadsOf(definition) ? {} : { handles: new LeaseHandles() };
  const receiptOf = ({ exchange: { reached, isPassedOn, answers } }: WitnessedSession): Receipt => ({
    node: reached === null ? null : (directory.at(reached.host, reached.port)?.name ?? reached.host),
    isPassedOn,
    answers,
  });
  const connect: System['connect'] = (address) =>
    new SessionEndpoint(address.node, (asked = firstWorkload) => open(address, asked), {
      secrets,
      receiptOf,
      ...handles,
      deniedWithOf: ({ deniedWith }: WitnessedSession) => deniedWith,
      lastTriedOf: ({ lastTried }: WitnessedSession) => lastTried,
      declaresFollowers: definition.declaresFollowers === true,
      nodeCalled: (said) => directory.called(said)?.name ?? null,
    });
  if (parts.acceptsFollowers !== true) return connect;
  const latest = new Map<string, NodeAddress>();
  return (home) => {
    const { node, cluster = [] } = home;
    for (const one of cluster) latest.set(one.node, { ...one, cluster });
    const others = (): readonly NodeAddress[] =>
      [...latest.values()].filter((one) => one.node !== node && one.client.host !== '' && servesClients(one));
    return new PassingEndpoint(home, { connect, others });
  };
}

function checkAtEnd({ parts, settings, secrets, at }: SystemState): Pick<System, 'finalCheck'> {
  const check = finalCheckOf(parts.definition, parts.workload);
  if (check === null) return {};
  const run: NonNullable<System['finalCheck']>['run'] = (address, request) =>
    repeatCheck({ ...check, secrets, scriptOf: (history) => check.script(at(address), settings, history) }, request);
  return { finalCheck: { workload: check.workload, withinMs: check.withinMs, run } };
}

function declaredFaults(
  state: SystemState,
): Pick<System, 'act' | 'members' | 'upgrade' | 'customFaults' | 'assignQuorums'> {
  const { parts, definition, settings, secrets, roleOf, actingAt, changingAt } = state;
  const { assignJoin, assignQuorums, upgraded } = state.next;
  return {
    act: (request) => {
      const nodeAt = (request.member ?? request.quorums) === undefined ? actingAt : changingAt;
      return attemptAction(request, { definition: roleOf(request.at.node), settings, secrets, nodeAt });
    },
    ...(declaresMembers(definition) && {
      members: { startsFirst: (node) => roleOf(node).members?.startFirst === true, assignJoin },
    }),
    ...(parts.upgrade && { upgrade: upgradeOfNodes(parts, parts.upgrade, upgraded) }),
    customFaults: withoutSecrets(customFaultsOf(definition), secrets),
    ...(changeMethodOf(definition, parts.settings) !== 'unknown' && { assignQuorums }),
  };
}

async function openSession(
  {
    definition: { workloads, localRead },
    probeErrors,
  }: Readonly<{ definition: SystemDefinition; probeErrors: ProbeErrors }>,
  workload: string,
  at: ClusterNode,
  settings: Settings,
): Promise<WitnessedSession> {
  const given = { host: at.address, port: at.port ?? null };
  if (workload === localReadWorkload && localRead !== undefined)
    return witnessed(
      {
        perform: (_f, _value, key = '') => probeErrors.watch('localRead', at.name, () => localRead(at, settings, key)),
      },
      given,
    );
  // The client may be listed under the short name of the workload.
  const open = workloads[workload] ?? Object.entries(workloads).find(([name]) => usualAliases[name] === workload)?.[1];
  if (open === undefined) throw new Error(`there is no client for ${workload}`);
  return witnessed(await open(at, settings), given);
}
