import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  declaredSecrets,
  fileTextOrNull,
  invariant,
  OperatingError,
  readJson,
  UsageError,
  WorkerLost,
} from '#foundation';
import { programSites } from '#harness/coverage';
import { type PlannedTest, traitsOf, usualStartDate } from '#harness/plan';
import {
  exitText,
  type RunEvent,
  type RunFiles,
  readObservations,
  readSimulationRecord,
  runFiles,
  type SimulationRecord,
  type StoredRun,
  simulatedPlace,
  simulationRecord,
  storeJson,
  storeText,
} from '#harness/stored';
import type { System, VersionSource } from '#interfaces';
import { hitsReads, isStack, type NemesisEvent, namedFunctions, plannedNeeds } from '#nemesis';
import {
  type Gap,
  homeFolder,
  type Inspection,
  insidePath,
  outsidePath,
  places,
  type SimulationEnd,
  type SimulationRequest,
  type UserFolders,
} from '#simulator';
import { virtualMachineVariable } from '../injectors/controller-variable.ts';
import { serverWords } from '../process/server-words.ts';
import { controllerVariables, namedVariables, passedVariables, upgradeVariable } from './fixed-variables.ts';
import { keepScripts } from './keep-scripts.ts';
import type { Prepared, PrepareRequest } from './prepare-services.ts';
import { repeatedVariables } from './repeated-variables.ts';
import type { Service } from './service.ts';
import { upgradeName } from './service.ts';
import { superviseWithOnce } from './supervise-with-once.ts';
import type { UnpackedVersion } from './unpacked-version.ts';

type WatchedTest = PlannedTest &
  Readonly<{ stop: AbortSignal; abandon: AbortSignal; observe: (event: RunEvent) => void }>;

/** What the controller of a simulation tells the command. `failed`: its error. */
export type ControllerMessage =
  | Readonly<{ kind: 'events'; events: readonly RunEvent[] }>
  | Readonly<{ kind: 'failed'; isUsage: boolean; sentence: string }>;

/** `untilMs`: a time of the history. */
export type EarlyEnd = Pick<Inspection, 'stop' | 'cores'> & Readonly<{ untilMs?: number }>;

/** What earlier attempts at a run have shown. */
type Attempt = Readonly<{ mayBeInner: boolean; longerStepNs?: number; losses?: number }>;

/** With `off`, the classes of a JVM get no probes in new runs. A stored run repeats as it was made. */
const probesVariable = 'BALLOTPROOF_JVM_PROBES';

/** With `on`, new runs have a traced controller. */
const tracingVariable = 'BALLOTPROOF_TRACE_CONTROLLER';

/** A program did something that the supervisor does not simulate. */
export class NotSimulated extends UsageError {}

/** A thread has spun while another was held, perhaps on a lock of that one. */
export class SpinBesideHold extends NotSimulated {}

/** Computing takes no simulated time. So a loop that grows until it has taken some time ends only if one reading of the clock takes that long. */
class TimesItself extends NotSimulated {}

/** The controller inside the supervisor has met something that it cannot do. The run starts again with a traced one. */
class NeedsTracing extends Error {}

/** A run with such a loop starts again with each of these. They are not the default, because they distort the timing of other programs. */
const longerClockStepsNs = [25_000, 2_500_000];

/** A run is made again after so many lost workers. A machine that lacks the memory for it would kill every attempt. */
const lossesMax = 2;

/** Whether the nodes are the programs of a definition, in virtual time. */
export function isSupervised({ plan, profile }: Pick<PlannedTest, 'plan' | 'profile'>): boolean {
  return traitsOf(plan.environment).isVirtual && profile.controller !== undefined;
}

/**
 * Lets a supervised controller test the cluster, and stores the record of the simulation. `early`: when everything ends, with the files as they
 * are then.
 * @throws NotSimulated, WorkerLost; the errors of the controller
 */
export async function superviseRun(
  run: StoredRun,
  execution: WatchedTest,
  early: EarlyEnd | null = null,
): Promise<SimulationEnd> {
  const { directory, history, nodes } = run.files;
  const before = readdirSync(directory);
  for (let attempt: Attempt = { mayBeInner: true }; ; ) {
    try {
      return await simulate(run, execution, early, attempt);
    } catch (error) {
      const longerStepNs = longerClockStepsNs.find((ns) => ns > (attempt.longerStepNs ?? 0));
      const { losses = 0 } = attempt;
      if (error instanceof NeedsTracing) attempt = { ...attempt, mayBeInner: false };
      else if (error instanceof TimesItself && longerStepNs !== undefined) attempt = { ...attempt, longerStepNs };
      else if (error instanceof WorkerLost && losses < lossesMax && !execution.stop.aborted) {
        process.stderr.write(`${error.message} Its run is made again.\n`);
        attempt = { ...attempt, losses: losses + 1 };
      } else throw error;
    }
    const made = readdirSync(directory).filter((name) => !before.includes(name));
    for (const path of [...made.map((name) => join(directory, name)), nodes])
      rmSync(path, { recursive: true, force: true });
    mkdirSync(nodes);
    storeText(history, '');
  }
}

async function simulate(
  { files }: StoredRun,
  { plan, system, profile, simulation = {}, stop, abandon, observe }: WatchedTest,
  early: EarlyEnd | null,
  { mayBeInner, longerStepNs, losses = 0 }: Attempt,
): Promise<SimulationEnd> {
  invariant(profile.controller !== undefined, 'a supervised run has a controller');
  const { repeats, earlierFiles, hasNewImages = false, capture, coverage, onPaths, listsPlaces = false } = simulation;
  const unpacked = await unpack(system.name, system.process?.version, AbortSignal.any([stop, abandon]));
  const upgrade = await unpack(system.name, system.upgrade?.version, AbortSignal.any([stop, abandon]));
  const stored = repeats === undefined ? null : readSimulationRecord(runFiles(repeats));
  const place = simulatedPlace(profile, stored?.definition);
  const folders = { home: homeFolder(), project: place?.project ?? null };
  const { PATH, BALLOTPROOF_UNPACKED } = variablesOf(upgrade, folders, null);
  const ofUpgrade = upgrade && { [upgradeVariable]: JSON.stringify({ PATH, BALLOTPROOF_UNPACKED }) };
  // The search paths and the images of another architecture lead to programs that cannot run here.
  const isForeign = stored !== null && stored.architecture !== process.arch;
  const variables = (earlierFiles && stored?.searchPaths) ?? variablesOf(unpacked, folders, isForeign ? null : stored);
  const module = fileURLToPath(profile.controller);
  const ownArgs = [
    place === null ? profile.source : join(places.project, place.definition),
    insidePath(process.cwd(), folders),
  ];
  const isInner = mayBeInner && hasInnerController({ plan, system, profile }, stored);
  const args = [
    // One thread and one seed, so that the clients repeat too. With `--single-threaded`, Node would compile its own modules again.
    '--single-threaded-gc',
    '--no-concurrent-recompilation',
    '--no-concurrent-sparkplug',
    `--random-seed=${(plan.seed % 2 ** 30) + 1}`,
    module,
    ...ownArgs,
  ];
  const failures: Extract<ControllerMessage, { kind: 'failed' }>[] = [];
  let hasUpgraded = false;
  const onMessage = (reported: unknown): void => {
    const message = reported as ControllerMessage;
    if (message.kind === 'failed') return void failures.push(message);
    hasUpgraded ||= message.events.some(provesUpgrade);
    for (const event of message.events) observe(event);
  };
  const clockStepNs = longerStepNs ?? stored?.clockStepNs;
  const { ignored = [], ...hosts } = await simulatedHosts(system, {
    files,
    hasDiskFaults: plannedNeeds(plan.schedule).has('disks'),
    hasNewContainers: plannedNeeds(plan.schedule).has('new-container'),
    repeats: hasNewImages || isForeign ? undefined : repeats,
    signal: AbortSignal.any([stop, abandon]),
  });
  const end = await superviseWithOnce(
    {
      seed: plan.seed,
      epochSeconds: Date.parse(plan.startDate ?? usualStartDate) / 1000,
      ...hosts,
      fileTimes: stored === null || hasNewImages ? undefined : (stored.fileTimes ?? {}),
      logBytes: system.logBytes,
      leaderLog: profile.oracles?.leaderLog,
      restsIdleMonitors: plan.schedule.kind === 'dense' || (plan.races ?? plan.processors) !== undefined,
      processors: plan.processors,
      hasFastLinks: plan.hasFastLinks,
      isComparable: plan.isComparable,
      tracesEffects: plan.tracesEffects ?? plan.isComparable,
      holds: { ...plan.holds, ...(typeof plan.races === 'object' && { only: plan.races }) },
      weavesClasses: stored === null ? process.env[probesVariable] !== 'off' : stored.hasWovenClasses === true,
      needsFolderSync: system.needsFolderSync,
      tearsNoWrites: system.tearsNoWrites,
      hasRealPower: plan.hasRealPower,
      clockStepNs,
      failsReads: hitsReads(plan.schedule),
      directory: files.directory,
      folders,
      shown: place === null || profile.isBundled === true ? [] : [dirname(resolve(profile.source))],
      ...(earlierFiles !== undefined && { earlierFiles }),
      ...(onPaths !== undefined && { listsSeen: true }),
      ...(listsPlaces !== false && {
        listsPlaces: {
          paceMs: plan.nemesisIntervalMs / 2,
          hasFunctions: listsPlaces !== 'calls',
          ...(typeof listsPlaces === 'object' && listsPlaces),
        },
        listsExchanges: isStack(plan),
      }),
      // A new build may have lost a function. Then the run is only `unknown`.
      ...(repeats === undefined && { namedFunctions: namedFunctions(plan.schedule) }),
      ...(coverage !== undefined && { coverage: { nodes: system.nodes, file: basename(files.coverage) } }),
      trace: basename(files.trace),
      controller: {
        file: process.execPath,
        args,
        env: controllerVariables({ ...variables, ...ofUpgrade }),
      },
      ...(isInner && { inner: { module, args: ownArgs } }),
      secrets: system.secrets ?? {},
      untilNs: early?.untilMs === undefined ? null : Math.round(early.untilMs * 1e6),
      ...((early ?? capture) !== undefined && {
        inspection: { capture, stop: early?.stop, cores: early?.cores },
      }),
    },
    { onMessage, onProgram: coverage, onSites: programSites, stop, abandon, staysWarm: () => failures.length === 0 },
    { system, planFile: files.plan },
  );
  abandon.throwIfAborted();
  // A signal that comes in every attempt may be the program's own doing, such as a limit that it has set. So the last one is judged.
  if (end.outsideSignal !== undefined && losses < lossesMax)
    throw new WorkerLost('a process of the simulation', end.outsideSignal);
  if (end.reason.kind === 'refused' && end.reason.needsTracing === true) throw new NeedsTracing(end.reason.sentence);
  const real = (paths: readonly string[] = []): readonly string[] => paths.map((path) => outsidePath(path, folders));
  const ofVersions = [unpacked, upgrade].flatMap((version) => (version ? [version.folder, ...version.programs] : []));
  onPaths?.({
    read: real(end.files),
    seen: [...real(end.seen), ...ofVersions],
    readByNodes: real(end.nodeFiles),
    code: { started: real(end.serverFiles?.ofServers), loaded: real(end.serverFiles?.withHelpers) },
  });
  const { reason } = end;
  if (reason.kind === 'refused') {
    const advice = profile.isOnlySimulated === true ? '' : ' Use --environment process or docker.';
    throw new (
      reason.timesItself === true ? TimesItself : reason.isBesideHold === true ? SpinBesideHold : NotSimulated
    )(`${system.name} cannot be simulated: ${reason.sentence}.${advice}`);
  }
  let refusal: UsageError | null = null;
  for (const { isUsage, sentence } of failures) {
    const explained = withGaps(
      withRealPaths(sentence.replaceAll(places.run, files.directory), folders),
      end.gaps,
      plan.nodes,
    );
    if (!isUsage) throw new OperatingError('CONTROLLER_FAILED', explained);
    refusal = new UsageError(system.process === undefined ? explained : withLinuxAdvice(explained));
  }
  // A violation may be the cause of a refused start. Then the run needs its record, so that it can be replayed.
  if (refusal !== null && readObservations(files)?.isRefused !== true) throw refusal;
  if (reason.kind === 'exited' && !('code' in reason.exit && reason.exit.code === 0)) {
    throw new OperatingError('CONTROLLER_FAILED', `the controller of the simulation ${exitText(reason.exit)}.`);
  }
  const text =
    profile.nodeCommand?.() ?? (place === null ? '' : (fileTextOrNull(join(place.project, place.definition)) ?? ''));
  const named = Object.entries(namedVariables(text)).filter(([name]) => !(name in declaredSecrets(system.secrets)));
  const record = await simulationRecord(end, {
    variables,
    named,
    folders,
    definition: place?.definition,
    secrets: system.secrets,
  });
  // A command may name an installed program or jar by its path. Its verdict must not pass for one on the version.
  const versions = { version: unpacked, upgrade: hasUpgraded ? upgrade : null };
  for (const [setting, version] of early === null ? Object.entries(versions) : []) {
    if (version === null || Object.keys(record.files).some((path) => path.startsWith(`${version.folder}/`))) continue;
    throw (
      refusal ??
      new UsageError(
        `--set ${setting}: ${system.name} ran no program of ${version.folder}. Its command has to find one on the PATH or in $BALLOTPROOF_UNPACKED; or use --environment docker.`,
      )
    );
  }
  if (early === null && versions.upgrade !== null && !hasNewFile(versions.upgrade, record.files))
    throw new UsageError(`--set upgrade: ${system.name} ran the same programs as before. Name another version.`);
  const ignoredSettings = ignored.filter(({ node, need }) => need === undefined || end.needs[node]?.includes(need));
  storeJson(
    files.simulation,
    {
      ...record,
      serverWords: (end.servers ?? []).flatMap((own) =>
        own.length > 0 ? serverWords(own, { isInImage: system.process === undefined }) : [],
      ),
      ...(ignoredSettings.length > 0 && { ignoredSettings }),
      clockStepNs,
      ...(isInner && { hasInnerController: true }),
    },
    { isExact: true },
  );
  if (end.holdLog !== undefined) storeText(files.holds, JSON.stringify(end.holdLog), { isExact: true });
  if (end.costs !== undefined) storeText(files.costs, JSON.stringify(end.costs));
  if (end.places !== undefined) storeText(files.places, JSON.stringify(end.places), { isExact: true });
  if (place !== null && profile.isBundled !== true && profile.keepsScripts !== false)
    keepScripts(files, place, { system, seen: end.files, record });
  if (refusal !== null) throw refusal;
  return end;
}

/** Whether the controller runs inside the supervisor. A repeated run keeps the kind of `stored`. A measurement has other work than a test. */
function hasInnerController(
  { plan, system, profile }: Pick<PlannedTest, 'plan' | 'system' | 'profile'>,
  stored: SimulationRecord | null,
): boolean {
  if (profile.sendsOnlyRequests !== true || system.process === undefined || 'observation' in plan) return false;
  return stored === null ? process.env[tracingVariable] !== 'on' : stored.hasInnerController === true;
}

/** `stored`: the run that is repeated. */
function variablesOf(
  version: UnpackedVersion | null,
  folders: UserFolders,
  stored: SimulationRecord | null,
): Readonly<Record<string, string>> {
  const own = passedVariables(folders, version?.programs);
  return {
    ...(stored === null ? own : repeatedVariables(own, stored, folders)),
    ...(version !== null && { BALLOTPROOF_UNPACKED: insidePath(version.folder, folders) }),
  };
}

function withRealPaths(sentence: string, folders: UserFolders): string {
  return sentence.replaceAll(/\/run\/ballotproof\/[\w/]*\w/g, (path) => outsidePath(path, folders));
}

/** In the virtual machine of a Mac, a program may be missing or be built for macOS. A shell then ends with 127 or 126. */
function withLinuxAdvice(sentence: string): string {
  if (process.env[virtualMachineVariable] === undefined || !/\bstatus 12[67]\b/.test(sentence)) return sentence;
  return `${sentence.replace(/\.?$/, '.')} The simulator runs in a Linux container, which has Node and Python 3, but cannot run the programs of your machine. Give the definition an "image" or a "dockerfile", or name a build for Linux on ${process.arch}.`;
}

/** Two names may stand for one version. `hashes`: of the files that have run, by path. */
function hasNewFile({ folder }: UnpackedVersion, hashes: Readonly<Record<string, unknown>>): boolean {
  const files = Object.entries(hashes);
  const old = new Set(files.filter(([path]) => !path.startsWith(`${folder}/`)).map(([, hash]) => hash));
  return files.some(([, hash]) => !old.has(hash));
}

function provesUpgrade(event: RunEvent): boolean {
  if (event.kind !== 'op' || event.op.process !== 'nemesis' || event.op.f !== 'upgrade') return false;
  const reported = event.op.value as NemesisEvent;
  return reported.phase === 'probe' && reported.effective && reported.isIdle !== true;
}

/** A version that nodes run; null: there is none. */
async function unpack(
  name: string,
  source: VersionSource | undefined,
  signal: AbortSignal,
): Promise<UnpackedVersion | null> {
  if (source === undefined) return null;
  const { unpackedVersion } = await import('./unpacked-version.ts'); // few runs need it
  const announce = (line: string): void => void process.stderr.write(`${line}\n`);
  return unpackedVersion({ system: name, source, announce, signal });
}

/** Adds the notable gaps to a failure. Of a node that has not even opened a port, it adds all. Nobody knows whether they matter. */
function withGaps(sentence: string, gaps: readonly Gap[], nodes: readonly string[]): string {
  const named = nodes.filter((node) => sentence.split(/\W+/).includes(node));
  const isSilent = sentence.includes('It listens on no port');
  const causes = gaps.filter(({ host, isNotable }) =>
    named.length > 0 && nodes.includes(host) ? named.includes(host) && (isNotable || isSilent) : isNotable,
  );
  if (causes.length === 0) return sentence;
  const list = causes.map((gap) => gap.sentence).join('; ');
  return `${sentence.replace(/\.?$/, '.')} Unlike on a real machine, ${list}.`;
}

type HostParts = Pick<SimulationRequest, 'nodes' | 'networks' | 'sources' | 'prepared' | 'memoryBytes'> &
  Pick<Prepared, 'ignored'>;

/**
 * The hosts of a simulation. For nodes that run images it exports those, and records their ids in the run. `repeats`: the directory of the
 * run that this one repeats, whose images come first.
 * @throws UsageError
 */
async function simulatedHosts(
  system: System,
  {
    files,
    repeats,
    ...request
  }: Readonly<{ files: RunFiles; repeats: string | undefined }> & Omit<PrepareRequest, 'store' | 'pinned' | 'announce'>,
): Promise<HostParts> {
  const limitsOf = (hosts: readonly Pick<Service, 'name' | 'memoryBytes'>[]): Record<string, number> =>
    Object.fromEntries(
      hosts.flatMap(({ name, memoryBytes }) => {
        const bytes = system.memoryBytes ?? memoryBytes;
        return bytes === undefined ? [] : [[name, bytes]];
      }),
    );
  if (system.process !== undefined) {
    const memoryBytes = limitsOf(system.nodes.map((name) => ({ name })));
    return { nodes: system.nodes, memoryBytes, sources: {}, prepared: null };
  }
  const { prepareServices } = await import('./prepare-services.ts'); // it loads the engine's client
  const stored = repeats === undefined ? undefined : readJson(runFiles(repeats).images);
  const {
    sources,
    ignored = [],
    ...prepared
  } = await prepareServices(system, {
    store: dirname(dirname(files.directory)),
    pinned: (stored ?? {}) as Readonly<Record<string, string>>,
    announce: (line) => void process.stderr.write(`${line}\n`),
    ...request,
  });
  const { services } = prepared;
  const ids = Object.fromEntries(services.map(({ name, image }) => [name, image.id]));
  const upgrades = services.flatMap(({ name, upgrade }) => (upgrade ? [[upgradeName(name), upgrade.id]] : []));
  storeJson(files.images, { ...ids, ...Object.fromEntries(upgrades) }, { isExact: true });
  return {
    nodes: services.map(({ name }) => name),
    networks: Object.fromEntries(
      services.map(({ name, address, published, sysctls = {} }) => [
        name,
        { address, ownLoopback: true, published, sysctls },
      ]),
    ),
    memoryBytes: limitsOf(services),
    sources,
    ignored,
    prepared,
  };
}
