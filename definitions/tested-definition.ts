import { oneOf, type SecretSources, type Secrets, suggestion, UsageError, wholeNumber } from '#foundation';
import { type FoundNode, imageIn } from '#harness/cluster';
import { knownBugOf } from '#harness/judge';
import {
  type AskedRun,
  lockWorkloadIn,
  type OptionHelp,
  type RunPlan,
  type RunRequest,
  refuseWithLocks,
  type SystemPlan,
  startDateFor,
  type TestedSystem,
  traitsOf,
} from '#harness/plan';
import { systemJson } from '#quorums';
import { upgradeBundledFaults, upgradeRequestNames } from '#upgrade';
import { marksName, usualAliases } from '#workloads';
import { logPatternText } from './audit/log-pattern.ts';
import { capabilitiesOf } from './capabilities-of.ts';
import { checkCustomWorkloads } from './check-custom-workloads.ts';
import { plannedClaims } from './claims/defined-claims.ts';
import { clockBoundsOf } from './clock-keys.ts';
import { customFaultsOf } from './custom-faults.ts';
import { actionTargets } from './defined-actions.ts';
import { definedProfile } from './defined-profile.ts';
import type { SystemDefinition } from './definition.ts';
import type { LoadedDefinition } from './definition-file.ts';
import { huntOffer } from './hunt-offer.ts';
import { cutPort } from './nodes/cut-port.ts';
import { definedSystem } from './nodes/defined-system.ts';
import { definedUpgrade, upgradeImage } from './nodes/defined-upgrade.ts';
import { type CertificateFinder, certificateFinder } from './nodes/named-certificates.ts';
import { hasPrograms, nodeForm, ownImage } from './nodes/node-origins.ts';
import { secretsOfRun } from './nodes/secrets-of-run.ts';
import type { Launch } from './nodes/shared-launch.ts';
import { settingsWithSecrets, storedSetting } from './nodes/stored-settings.ts';
import { defaultSettings, refuseVersion } from './nodes/versions.ts';
import type { PlannedDefinition } from './planned-definition.ts';
import { changeMethodOf, withImpliedSettings } from './quorums/change-method.ts';
import { clusterQuorums } from './quorums/cluster-quorums.ts';
import { declaredQuorums, quorumSettings, quorumsOfRun } from './quorums/declared-quorums.ts';
import { planChangedNodes } from './quorums/plan-changed-nodes.ts';
import { planDeclaredQuorums } from './quorums/plan-declared-quorums.ts';
import { asksForScenes, planRollingChange } from './quorums/plan-rolling-change.ts';
import { plannedReliance } from './quorums/planned-reliance.ts';
import { quorumRunOptions } from './quorums/quorum-options.ts';
import { promisesRecovery, timesOfDefinition } from './recovery-keys.ts';
import { declaredRoles } from './roles/declared-roles.ts';
import { planRoles } from './roles/plan-roles.ts';
import { systemVersion } from './system-version.ts';
import { customWorkloadsOf, finalCheckOf, ownWorkloadName, ownWorkloadOf } from './workload-definition.ts';

/** The options of `run` that only definitions take. `set`: `key=value` each. */
export type DefinitionOptions = Readonly<{
  nodes: string;
  set: readonly string[];
  image: string;
  quorums: string;
  unsafeQuorums: boolean;
  changeTo: string;
}>;

/** `nodes`: the names of nodes that are defined elsewhere. `found`: what is known about them. `aside`: the side services. */
export type DefinitionToRun = LoadedDefinition &
  KnownSecrets &
  Readonly<{ nodes?: readonly string[] | null; found?: readonly FoundNode[]; aside?: readonly string[] }> &
  Readonly<{
    /** The definition that `firstBuild` of its plans names (default: they have none). */
    first?: SystemDefinition;
  }>;

/** `composed`: what its Compose project may hold secrets in. `secrets`: all of them, in the controller of a simulation, which searches no files. */
export type KnownSecrets = Readonly<{
  composed?: SecretSources | undefined;
  secrets?: Secrets | undefined;
  /** Only for a baseline: those of the tested definition. */
  testedSecrets?: Secrets;
}>;

type DefinedFields = Readonly<{ system: PlannedDefinition }>;
type Given = Partial<AskedRun & DefinitionOptions> & Readonly<{ environment: string }>;

export type TestedDefinition = TestedSystem<DefinitionOptions, DefinedFields>;
export type DefinedRunPlan = RunPlan & DefinedFields;

export const definitionOptions: Readonly<Record<keyof DefinitionOptions, OptionHelp>> = {
  image: {
    group: 'System',
    flag: '--image <name>',
    help: 'image of the nodes, instead of the one in the definition; "." simulates that one instead of its process',
  },
  set: {
    group: 'System',
    flag: '--set <key=value>',
    help: 'a setting of the system, as its definition names it; can be given several times',
    isRepeated: true,
  },
  nodes: { group: 'Cluster', flag: '--nodes <n>', help: 'number of nodes, 1 to 31' },
  ...quorumRunOptions,
};

const folderSyncLimit = '"needsFolderSync" (that needs --environment sim)';

/** A definition as the harness plans and runs it. */
export function testedDefinition(loaded: DefinitionToRun): TestedDefinition {
  if (loaded.adapted !== undefined) return loaded.adapted(loaded);
  const { name, definition } = loaded;
  const { spoken } = definition;
  const custom = customWorkloadsOf(definition);
  const certificatesOf = certificateFinder(loaded.source);
  return {
    name,
    options: definitionOptions,
    presets: Object.keys(spoken === undefined ? custom : definition.workloads).map((workload) => ({
      name: workload,
      description: '',
      options: { workload },
    })),
    ...(ownWorkloadOf(definition) !== undefined && { usualPreset: ownWorkloadName }),
    ...(definition.pasted !== undefined && { usualPreset: marksName }),
    hunt: huntOffer(definition),
    ...(spoken !== undefined && { usualPreset: Object.keys(definition.workloads)[0] ?? '' }),
    known: (definition.known ?? []).map(knownBugOf),
    runsIn: (environment) => capabilitiesOf(definition, environment).has(traitsOf(environment).needs),
    plan: (given) => planned(given, loaded, certificatesOf),
    open: (given) => {
      const { system, nodes, roles, workload } = given;
      const set = settingsWithSecrets(system.set);
      const settings = { ...settingsWithSecrets(defaultSettings(definition)), ...set };
      const secrets =
        loaded.secrets ??
        secretsOfRun(loaded, { set, nodes, composed: loaded.composed, ofTested: loaded.testedSecrets });
      const withSpoken = spoken === undefined ? given : { ...given, system: { ...system, spoken: spoken.cluster } };
      const plan = upgradeRequestNames(upgradeBundledFaults(withSpoken, customFaultsOf(definition)), secrets);
      const { isVirtual } = traitsOf(plan.environment);
      const form = nodeForm(definition, plan.environment, system.image);
      const image = system.image === ownImage ? null : system.image;
      const unpackedVersion =
        isVirtual && form === 'program' && settings['version'] !== '' ? settings['version'] : undefined;
      const { first } = loaded;
      if (given.firstBuild !== undefined && first === undefined)
        throw new UsageError('this run begins with the nodes of a baseline; repeat it with "replay".');
      const firstBuild = given.firstBuild &&
        first && {
          definition: first,
          settings: settingsWithSecrets({ ...defaultSettings(first), ...given.firstBuild.set }),
        };
      // Only a run with an upgrade fetches its version.
      const hasUpgrade =
        !('upgrade' in customFaultsOf(definition)) && /\bupgrade\b/.test(JSON.stringify(plan.schedule.steps));
      return {
        plan,
        system: definedSystem({
          name,
          definition,
          settings,
          secrets,
          nodes,
          roles,
          workload,
          image,
          runsImage: (isVirtual || firstBuild !== undefined) && form === 'image',
          firstBuild,
          portOf: (node, word) => cutPort({ definition, nodes, roles, form, isVirtual }, node, word),
          unpackedVersion,
          // Our own clients go on to the leader.
          acceptsFollowers: loaded.isBundled !== true && (definition.failStatuses ?? definition.speaks) === undefined,
          quorums: declaredQuorums(system),
          everyNode: given.everyNode,
          laterQuorums: quorumsOfRun(system).slice(1),
          upgrade:
            hasUpgrade && firstBuild === undefined
              ? definedUpgrade(definition, settings, { form, isVirtual, found: loaded.found })
              : null,
        }),
        profile: {
          ...definedProfile(plan, async () => custom, loaded.controller),
          ...(loaded.isBundled === true && { isBundled: true }),
          ...([definition, firstBuild?.definition ?? definition].every((one) => one.sendsOnlyRequests === true) && {
            sendsOnlyRequests: true,
          }),
          version: (run) =>
            systemVersion(loaded, {
              settings,
              secrets,
              run,
              image,
              isUnpacked: unpackedVersion !== undefined && definition.versions !== undefined,
              runsImage: form === 'image',
            }),
        },
      };
    },
  };
}

/** How a definition starts its nodes in an environment. */
export function launchOf(
  { source, definition }: LoadedDefinition,
  environment: string,
  { set, image }: Pick<PlannedDefinition, 'set' | 'image'>,
): Launch {
  const settings = { ...defaultSettings(definition), ...set };
  return {
    source,
    definition,
    form: nodeForm(definition, environment, image),
    settings,
    image: image === ownImage ? null : image,
  };
}

function planned(
  given: Given,
  {
    name,
    source,
    definition,
    settled,
    isBundled = false,
    nodes: external = null,
    found = [],
    aside = [],
  }: DefinitionToRun,
  certificatesOf: CertificateFinder,
): SystemPlan<DefinedFields> {
  const { needs, alarms = [], workloads, promises, load = {}, without = [], zones, failStatuses } = definition;
  const { lists, ...pace } = load;
  const set = chosenSettings(withImpliedSettings(definition, given.quorums, given.set), definition, name);
  const { isVirtual } = traitsOf(given.environment);
  const form = nodeForm(definition, given.environment, given.image);
  const { image: _image, ...withoutImage } = given;
  const asked: Given = given.image === ownImage ? withoutImage : given;
  refuseVersion(definition, set, { image: asked.image, form, isVirtual });
  if (given.image !== undefined && form !== 'image') {
    throw new UsageError(
      isVirtual
        ? `--image replaces the image of a definition, and ${name} has none.`
        : '--image needs containers; use --environment docker or sim.',
    );
  }
  definition.warnOfIgnoredKeys?.({ runsImage: form === 'image', isVirtual });
  const settings = { ...defaultSettings(definition), ...set };
  const can = capabilitiesOf(definition, given.environment, settings, { image: given.image, found });
  const quorums = planDeclaredQuorums(given, { name, can }, definition);
  const context = { asked, external, found, form, isVirtual, settings };
  const cluster = planRoles(definition, { ...context, quorums });
  const method = changeMethodOf(definition, settings);
  const later = planRollingChange(given, quorums, { name, can }, definition, method);
  const changeTo = later && (later.at(-1) ?? quorums);
  checkCustomWorkloads(name, definition, given.workload);
  refuseOldData(given.workload, { name, definition });
  if (definition.deduplicates === true && Number.parseFloat(given.resend ?? '0') > 0) {
    refuseWithLocks('--resend', given.workload ?? '', 'each attempt has its own session, and a lock belongs to one');
  }
  const mayResend = can.has('deduplication') && lockWorkloadIn(given.workload ?? '') === undefined;
  const custom = Object.keys(customWorkloadsOf(definition));
  const system: PlannedDefinition = {
    name,
    source,
    set,
    ...(settled !== undefined && { settled }),
    image:
      given.image === undefined || (given.image === ownImage && !hasPrograms(definition))
        ? null
        : imageIn('.', given.image),
    ...(external !== null && { isForeign: true }),
    needs: needs ?? null,
    ...(quorums !== null && { quorums: systemJson(quorums) }),
    ...(changeTo !== null && { changeTo: systemJson(changeTo) }),
    ...(later !== null && later.length > 1 && { changeThrough: later.slice(0, -1).map(systemJson) }),
    ...(given.unsafeQuorums === true && { unsafeQuorums: true }),
    ...plannedClaims(name, definition, form),
    alarms: alarms.map(logPatternText),
    allowedAlarms: (definition.allowedAlarms ?? []).map(logPatternText),
    hasLeader: can.has('leader'),
    ...(definition.digest !== undefined && { hasDigest: true }),
    ...(definition.localRead !== undefined && { hasLocalRead: true }),
    ...(finalCheckOf(definition, given.workload) !== null && { hasFinalCheck: true }),
    ...(ownWorkloadOf(definition) !== undefined && { ownOperations: ownWorkloadOf(definition)?.operations }),
    ...(definition.pasted !== undefined && { markedWrite: definition.pasted.request }),
    ...(definition.leaderLog !== undefined && { leaderLog: definition.leaderLog }),
    ...(definition.allowedAssertions !== undefined && { allowedAssertions: [definition.allowedAssertions].flat() }),
    promisesRecovery: promisesRecovery(definition),
    times: timesOfDefinition(definition),
    ...(definition.agreeSeconds !== undefined && { agreeMs: definition.agreeSeconds * 1000 }),
    hasOwnWorkload: given.workload?.split(',').some((workload) => custom.includes(workload)) === true,
    ...(failStatuses !== undefined && { failStatuses }),
  };
  const faults = Object.entries(customFaultsOf(definition));
  const sideServices = [...new Set([...(settled?.aside ?? []), ...aside])];
  return {
    name,
    ...cluster,
    // Software that counts majorities has quorums only in a run that names them. Its other runs and hunts draw nothing for them.
    can: quorums === null ? new Set([...can].filter((one) => one !== 'quorums' && one !== 'quorum-change')) : can,
    quorums: clusterQuorums(cluster, quorums, needs),
    ...(quorums !== null &&
      later !== null && {
        changeableQuorums: quorums,
        ...planChangedNodes(
          definition,
          [
            { ...cluster, quorums },
            ...later.map((next) => ({ ...planRoles(definition, { ...context, quorums: next }), quorums: next })),
          ],
          { method, isNamed: given.changeTo !== undefined },
        ),
      }),
    own: { system },
    defaults: {
      ...pace,
      ...(!mayResend && { resend: '0' }),
      ...(changeTo !== null && rollingDefaults(given)),
      ...(isVirtual && { startDate: startDateFor(certificatesOf(Object.values(set))) }),
    },
    ...(lists !== undefined && { append: lists }),
    ...(promises !== undefined && { consistency: promises({ ...settings, ...quorumSettings(quorums) }) }),
    ...(definition.delivery !== undefined && { delivery: definition.delivery }),
    portOf: (node, word) => cutPort({ definition, ...cluster, form, isVirtual }, node, word),
    actions: actionTargets(definition),
    customFaults: Object.fromEntries(faults.map(([key, fault]) => [key, fault.objection?.(settings) ?? null])),
    declaredFaults: [
      ...(declaredRoles(definition).some((role) => role.definition.members) ? ['remove-member', 'replace-member'] : []),
      ...(definition.upgrade === undefined ? [] : ['upgrade']),
    ],
    limits: [
      ...(definition.spoken?.cluster.untested ?? []),
      ...(sideServices.length === 0 ? [] : [`faults in the side services: ${sideServices.join(', ')}`]),
      ...(definition.needsFolderSync === true && !isVirtual ? [folderSyncLimit] : []),
    ],
    portableFaults: faults.filter(([, fault]) => fault.needsContainers === false).map(([key]) => key),
    rollsBack: upgradeImage(definition, settings) !== null,
    reliance: plannedReliance(definition, cluster, can),
    promised: system.promisesRecovery ? system.times : undefined,
    clockBounds: clockBoundsOf(definition),
    seeksStaleReads: true,
    triesClients: true,
    hasFinalCheck: system.hasFinalCheck === true,
    // The published findings in bundled systems keep their values.
    usesZero: !isBundled && !without.includes('zero'),
    ...(quorums?.kind === 'zones' && external === null && { zones: quorums.zones }),
    ...(zones !== undefined && { zones }),
    workloads: Object.keys(workloads),
    noClientAdvice: (workload) =>
      `Add "${workload}" to "workloads" in its definition; in YAML that needs a "client" program${['log', 'leases'].includes(workload) ? `, or requests under "${workload}"` : ''}.`,
    workloadAliases: Object.fromEntries(Object.entries(usualAliases).filter(([alias]) => !custom.includes(alias))),
    without,
    revised: (plan) => {
      if (plan.linkDelaysMs !== undefined && (plan.everyNode ?? plan).nodes.join() !== plan.nodes.join())
        throw new UsageError(
          '--link-delay: a table does not work if --change-to has other nodes; give one delay for all links.',
        );
      return plan;
    },
  };
}

/** A window has two rolling restarts, so it is long. With other faults, the usual number of windows is needed for all of them. */
function rollingDefaults({ nemesis = '' }: Given): RunRequest {
  return nemesis.includes(',') || asksForScenes(nemesis) ? {} : { nemesis: 'quorum-change', nemesisInterval: '30' };
}

/** Registers get new keys in each run. Other workloads would find data from earlier runs in the same containers. */
function refuseOldData(
  workload: string = 'register',
  { name, definition }: Pick<LoadedDefinition, 'name' | 'definition'>,
): void {
  if (
    definition.containers === undefined ||
    (definition.prepare ?? definition.firstSteps) !== undefined ||
    workload === 'register'
  )
    return;
  throw new UsageError(
    `--workload ${workload}: the containers of ${name} may contain data from earlier runs; remove it in "prepare" of the definition.`,
  );
}

function chosenSettings(
  given: readonly string[],
  definition: SystemDefinition,
  system: string,
): Readonly<Record<string, string>> {
  const { choices = {} } = definition;
  const known = Object.keys(defaultSettings(definition));
  return Object.fromEntries(
    given.map((text) => {
      const [, key = '', value = ''] = /^([^=]+)=(.*)$/s.exec(storedSetting(text, definition)) ?? [];
      if (key === '') throw new UsageError(`--set takes key=value, not "${text}".`);
      if (known.includes(key)) return [key, chosenValue(key, value, choices[key])];
      throw new UsageError(
        known.length === 0
          ? `--set ${key}: ${system} has no settings.`
          : `--set ${key}: ${system} has no such setting; ${suggestion(key, known)}`,
      );
    }),
  );
}

function chosenValue(key: string, value: string, choices: readonly string[] | 'number' | undefined): string {
  if (choices === 'number') return String(wholeNumber(`--set ${key}`, value, 0, Number.MAX_SAFE_INTEGER));
  return choices === undefined ? value : oneOf(`--set ${key}`, value, choices);
}
