import type { ProbeKey } from '#checker';
import { declaredSecrets, hiddenSecrets, type Secrets, UsageError } from '#foundation';
import { localReadWorkload } from '#harness/run';
import type { ClusterNode, LocalNode, NodeAddress, NodesInRoles, Receipt, StateDigest, System } from '#interfaces';
import { leaderNodes, peersOf } from '#nemesis';
import type { QuorumSystem } from '#quorums';
import { marksName, usualAliases } from '#workloads';
import { definedClaims } from '../claims/defined-claims.ts';
import { LeaseHandles } from '../clients/lease-handles.ts';
import { SessionEndpoint, textOf, within } from '../clients/session-endpoint.ts';
import { type WitnessedSession, witnessed } from '../clients/witnessed-session.ts';
import { repeatCheck } from '../commands/repeat-check.ts';
import { customFaultsOf, withoutSecrets } from '../custom-faults.ts';
import { attemptAction } from '../defined-actions.ts';
import type { Settings, SystemDefinition } from '../definition.ts';
import { type PlannedRules, plannedRules } from '../planned-rules.ts';
import { changeMethodOf } from '../quorums/change-method.ts';
import { clusterQuorums } from '../quorums/cluster-quorums.ts';
import { quorumSettings } from '../quorums/declared-quorums.ts';
import { declaresMembers } from '../roles/declared-roles.ts';
import { listens } from '../roles/listens.ts';
import { declaredRoleOf, inRole } from '../roles/node-roles.ts';
import { roleSteps } from '../roles/role-steps.ts';
import { customWorkloadsOf, finalCheckOf } from '../workload-definition.ts';
import { amongMembers } from './among-members.ts';
import { type DefinedUpgrade, upgradeOfNodes } from './defined-upgrade.ts';
import { failedStart } from './failed-start.ts';
import { withFirstBuild } from './first-build.ts';
import { DefinedFirstSteps } from './first-steps.ts';
import { inContainer } from './named-ports.ts';
import { NodeDirectory } from './node-directory.ts';
import { canRunInContainers, hasPrograms } from './node-origins.ts';
import { containerSetup, processSetup } from './node-setups.ts';
import { digestOf, statusOf, tryRequest } from './own-state.ts';
import { possibleImages } from './possible-images.ts';
import { ProbeErrors } from './probe-errors.ts';
import { readSecrets } from './secrets.ts';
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
    changeTo?: QuorumSystem | undefined;
    portOf?: NonNullable<System['portOf']>;
    /** Default: those of earlier releases. */
    rules?: PlannedRules;
    /** Those that the definition does not declare (default: none). */
    secrets?: Secrets;
    /** Default: none. */
    upgrade?: DefinedUpgrade | null;
    /** The build with which the nodes begin (default: that of `definition`). */
    firstBuild?: Readonly<{ definition: SystemDefinition; settings: Settings }> | undefined;
  }>;

const readyTimeoutMs = 3_000;
const startSecondsDefault = 60;
const logMegabytesDefault = 256;

/** A system as the harness runs it, from its definition and the settings of a run. @throws UsageError when a secret is not set */
export function definedSystem(given: DefinedSystemParts): System {
  const { quorums = null, upgrade = null, rules = plannedRules({}), everyNode, changeTo, firstBuild } = given;
  const parts = { ...given, ...everyNode, settings: { ...given.settings, ...quorumSettings(quorums) } };
  const { name, definition, nodes, roles } = parts;
  const roleOf = (node: string): SystemDefinition => declaredRoleOf(parts, node).definition;
  const [firstWorkload = ''] = parts.workload.split(',');
  const variables = readSecrets(name, definition);
  const secrets = { ...parts.secrets, ...variables };
  const hidesAfterJudging = rules.hidesAfterJudging && Object.keys(secrets).length > 0;
  const settings = { ...parts.settings, ...variables };
  // A rolling restart gives nodes other quorums.
  const assigned = new Map<string, Settings>();
  const members = new Map<string, readonly string[]>();
  // After "reconfigure", a node has to reach those that have joined since its start.
  const knowsAll = everyNode === undefined || changeMethodOf(definition, parts.settings) === 'reconfig';
  const membersOf = (node: string): readonly string[] | undefined =>
    knowsAll ? undefined : (members.get(node) ?? given.nodes);
  const assignQuorums = (node: string, next: QuorumSystem, among: readonly string[] = nodes): void => {
    // A node that leaves keeps its setting, because the stop of its container still asks for its command.
    if (!among.includes(node)) return;
    assigned.set(node, { ...given.settings, ...quorumSettings(next) });
    members.set(node, among);
  };
  // The container and the first data of a node are prepared before it joins.
  for (const node of nodes) if (changeTo !== undefined && !given.nodes.includes(node)) assignQuorums(node, changeTo);
  const joined = new Set<string>();
  const upgraded = new Set<string>();
  const chosenOf = (node: string): Settings => ({
    ...(assigned.get(node) ?? parts.settings),
    ...(joined.has(node) && roleOf(node).members?.join),
    ...(upgraded.has(node) && upgrade?.settings),
  });
  const assignJoin = (node: string): void => {
    joined.add(node);
    // A cluster of upgraded members may refuse an older one.
    if (peersOf(parts, node).some((peer) => upgraded.has(peer))) upgraded.add(node);
  };
  // Processes are told these addresses when they start.
  const started = new Map<string, LocalNode>();
  const startedAs = (node: ClusterNode): ClusterNode =>
    started.get(node.name) ?? inContainer({ ...node, all: nodes }, definition.ports);
  const asMember = (node: ClusterNode): ClusterNode => amongMembers(node, membersOf(node.name));
  const actingAt = (address: NodeAddress): ClusterNode => {
    const node = at(address);
    return { ...node, advertised: startedAs(node).advertised ?? {} };
  };
  // The member that joins or leaves needs an address.
  const changingAt = (address: NodeAddress): ClusterNode => ({
    ...actingAt(address),
    cluster: amongAll(address).cluster ?? [],
  });
  const explain = (error: unknown): string => hiddenSecrets(textOf(error), secrets);
  let removal = new AbortController();
  const finalCheck = finalCheckOf(definition, parts.workload);
  const at = (address: NodeAddress): ClusterNode => asMember(amongAll(address));
  const amongAll = (address: NodeAddress): ClusterNode => {
    const { node, client, hasGivenPort, cluster, adminPort: _, ...known } = address;
    // Drivers connect to localhost when they get no address.
    if (client.host === '') throw new Error(`${node} has no address`);
    const place = {
      name: node,
      index: nodes.indexOf(node),
      address: client.host,
      ...(definition.ports !== undefined && { namedPorts: definition.ports }),
      ...known,
      ...(hasGivenPort === true && { port: client.port }),
      ...(cluster !== undefined && { cluster: cluster.filter((other) => other.client.host !== '').map(amongAll) }),
      ...(definition.startsPrograms === true && { removed: removal.signal }),
      all: nodes,
    };
    // A node may get clients at a new address before anybody has asked whether it is ready.
    for (const other of place.cluster ?? [])
      for (const known of [directory, definition.routes?.nodes]) known?.follow(other);
    return inRole(place, parts);
  };
  const refusals = new Map<string, string>();
  const onlyConnected = new Map<string, boolean>();
  // The nodes enter their own addresses, when they are asked whether they are ready. The addresses of the clients are looked up in it.
  const directory = new NodeDirectory();
  const receiptOf = ({ exchange: { reached, isPassedOn, answers } }: WitnessedSession): Receipt => ({
    node: reached === null ? null : (directory.at(reached.host, reached.port)?.name ?? reached.host),
    isPassedOn,
    answers,
  });
  const { digest, localRead } = definition;
  const mayLead = leaderNodes(parts);
  const servesClients = ({ node }: NodeAddress): boolean => declaredRoleOf(parts, node).servesClients;
  const probeErrors = new ProbeErrors(explain);
  const declared = new Set<ProbeKey>(
    (['leader', 'digest', 'localRead'] as const).filter((key) =>
      [definition, ...mayLead.map(roleOf)].some((role) => role[key] !== undefined),
    ),
  );
  const open = async (address: NodeAddress, workload: string): Promise<WitnessedSession> => {
    // A session may outlive a change of the members, and a new one may lead.
    const session = await openSession({ definition, probeErrors }, workload, amongAll(address), {
      ...chosenOf(address.node),
      ...variables,
    });
    if (session.hasRevisions === true) declared.add('revision');
    return session;
  };
  const askDigest = async (address: NodeAddress): Promise<StateDigest> =>
    digestOf(await digest?.(at(address), settings), secrets);
  const handles = 'leases' in customWorkloadsOf(definition) ? {} : { handles: new LeaseHandles() };
  const startMs = (definition.startSeconds ?? startSecondsDefault) * 1000;
  const acting = { definition, settings, secrets, nodeAt: actingAt };
  const isLeading = async (address: NodeAddress): Promise<boolean> =>
    roleOf(address.node)
      .leader?.(at(address), settings)
      .then(Boolean, () => false) ?? false;
  const stepping = {
    ...acting,
    timeoutMs: startMs,
    startedAs: (node: ClusterNode) => asMember(startedAs(node)),
    leads: isLeading,
  };
  const firstSteps = new DefinedFirstSteps({
    ...stepping,
    steps: definition.firstSteps?.steps ?? [],
    isFor: ({ node }) => !declaredRoleOf(parts, node).isAuxiliary,
  });
  const ofRoles = roleSteps(definition, stepping, (role, first) =>
    prepareAt(at(first), { ...parts, definition: role }, secrets),
  );
  const readyOf = (node: string): SystemDefinition['ready'] => {
    const role = declaredRoleOf(parts, node);
    if (ofRoles.get(role.name)?.arePending === true) return (place) => listens(place, role.own.port);
    const isPending = firstSteps.arePending && role.servesClients;
    return (isPending ? definition.firstSteps?.listens : undefined) ?? role.definition.ready;
  };
  const setupsOf = (build: DefinedSystemParts, settingsOf: typeof chosenOf): Pick<System, 'container' | 'process'> => {
    const next = { chosenOf: settingsOf, membersOf };
    const hasImage =
      canRunInContainers(build.definition) || imageSource(build.definition, build.settings, null) !== null;
    const container = hasImage ? containerSetup(build, secrets, next) : null;
    const runsProgram = hasPrograms(build.definition) && given.runsImage !== true;
    return {
      ...(container !== null && { container }),
      ...(runsProgram && { process: processSetup(build, secrets, next, (at) => started.set(at.name, at)) }),
    };
  };
  const own = setupsOf(parts, chosenOf);
  const earlier =
    firstBuild &&
    setupsOf({ ...parts, ...firstBuild, image: null }, () => ({ ...firstBuild.settings, ...quorumSettings(quorums) }));
  return {
    name,
    nodes,
    roles,
    ...(everyNode !== undefined && { firstMembers: { nodes: given.nodes, roles: given.roles } }),
    quorums: clusterQuorums(given, quorums, definition.needs),
    readyTimeoutMs: startMs,
    ...(definition.firstSteps !== undefined && { firstSteps }),
    ...(ofRoles.size > 0 && { roleSteps: ofRoles }),
    ...(definition.memoryMegabytes !== undefined && { memoryBytes: definition.memoryMegabytes * 2 ** 20 }),
    needsFolderSync: definition.needsFolderSync === true,
    startsSynced: definition.spoken !== undefined,
    // Marks ask whether acknowledged data survives. Some databases promise to start on a torn file only after a repair.
    ...(tearsNoWrites(definition) && { startsSynced: true, tearsNoWrites: true }),
    allowedExits: definition.allowedExits ?? [],
    logBytes: (definition.logMegabytes ?? logMegabytesDefault) * 2 ** 20,
    secrets,
    ...(hidesAfterJudging && { hidesAfterJudging, allowedAssertions: definition.allowedAssertions ?? [] }),
    hidesClocks: true,
    possibleImages: () => possibleImages(definition, parts.settings, parts.image),
    ...definedClaims(definition, parts, secrets),
    prepare: async (first, signal) => {
      await prepareAt({ ...at(first), ...(definition.spoken && signal && { removed: signal }) }, parts, secrets);
      if (parts.workload.split(',').includes(marksName))
        await definition.pasted?.prove(at({ ...first, ...first.cluster?.find(servesClients) }), signal);
      const failed = (key: string): string => `${name}: "${key}" failed at ${first.node}`;
      if (digest !== undefined) await tryRequest(failed('digest'), () => askDigest(first), secrets);
      if (localRead !== undefined)
        await tryRequest(failed('localRead'), async () => localRead(at(first), settings, 'ready'), secrets);
    },
    failedStart: (failure) => failedStart({ ...failure, system: name, refusal: refusals.get(failure.node) ?? null }),
    connect: (address) =>
      new SessionEndpoint(address.node, (asked = firstWorkload) => open(address, asked), {
        secrets,
        receiptOf,
        ...handles,
        deniedWithOf: ({ deniedWith }: WitnessedSession) => deniedWith,
        ...(rules.namesFailedNode && { lastTriedOf: ({ lastTried }: WitnessedSession) => lastTried }),
        declaresFollowers: definition.declaresFollowers === true,
        nodeCalled: (said) => directory.called(said)?.name ?? null,
      }),
    isReady: async (address) => {
      try {
        directory.add(at(address));
        const ready = readyOf(address.node);
        const answer = await within(ready.call(definition, at(address), settings), readyTimeoutMs);
        onlyConnected.set(address.node, answer === 'listening');
        if (answer) return true;
        refusals.set(address.node, '"ready" was not true');
      } catch (error) {
        refusals.set(address.node, explain(error));
      }
      return false;
    },
    hasOnlyConnected: (node) => onlyConnected.get(node) === true,
    refusal: (node) => refusals.get(node) ?? null,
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
    ...(digest !== undefined && {
      digest: async (address, timeoutMs) =>
        servesClients(address)
          ? probeErrors.watch('digest', address.node, () => within(askDigest(address), timeoutMs)).catch(() => null)
          : null,
    }),
    probes: () => ({ declared: [...declared], errors: probeErrors.all }),
    endProbes: () => {
      removal.abort();
      removal = new AbortController();
    },
    ...(finalCheck !== null && {
      finalCheck: {
        workload: finalCheck.workload,
        withinMs: finalCheck.withinMs,
        run: (address, request) =>
          repeatCheck(
            {
              ...finalCheck,
              secrets,
              hidesAfterJudging,
              scriptOf: (history) => finalCheck.script(at(address), settings, history),
            },
            request,
          ),
      },
    }),
    ...(parts.portOf !== undefined && { portOf: parts.portOf }),
    act: (request) =>
      attemptAction(request, {
        ...acting,
        definition: roleOf(request.at.node),
        ...((request.member ?? request.quorums) !== undefined && { nodeAt: changingAt }),
      }),
    ...(declaresMembers(definition) && {
      members: {
        startsFirst: (node) => roleOf(node).members?.startFirst === true,
        asksItself: rules.asksLeavingMember,
        assignJoin,
      },
    }),
    ...(upgrade !== null && { upgrade: upgradeOfNodes(parts, upgrade, upgraded) }),
    customFaults: withoutSecrets(customFaultsOf(definition), secrets),
    settings: parts.settings,
    ...(changeMethodOf(definition, parts.settings) !== 'unknown' && { assignQuorums }),
    ...(earlier === undefined ? own : withFirstBuild({ first: earlier, own }, upgraded)),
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

/** @throws UsageError when the definition cannot prepare the node */
async function prepareAt(
  first: ClusterNode,
  { name, definition: { prepare }, settings }: DefinedSystemParts,
  secrets: Secrets,
): Promise<void> {
  if (prepare === undefined) return;
  try {
    await prepare(first, { ...settings, ...declaredSecrets(secrets) });
  } catch (error) {
    const why = hiddenSecrets(textOf(error), secrets);
    throw new UsageError(error instanceof UsageError ? why : `${name}: "prepare" failed at ${first.name}: ${why}`);
  }
}
