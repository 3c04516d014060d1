import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { errorLine, hasProc, isCheckout } from '#foundation';
import { traitsOf, usualStartDate } from '#harness/plan';
import { exitText } from '#harness/stored';
import { type Capabilities, type Environment } from '#interfaces';
import { namedFaults } from '#nemesis';
import type { SimulationEnd } from '#simulator';
import { addressesName, checkEngine, clusterName, type EngineCheck, engineName } from './docker/check-engine.ts';
import { whyNoSimulatingContainer } from './docker/controller/cannot-simulate.ts';
import { consent } from './docker/controller/consent.ts';
import { missingTunnels } from './docker/relay/relayed-links.ts';
import { environments } from './environment-named.ts';
import { tryTracing } from './injectors/calls/try-tracing.ts';
import { tryClockPatch } from './injectors/clock/try-clock-patch.ts';
import { supportedFaults } from './injectors/supported-faults.ts';
import { KubernetesEnvironment } from './kubernetes/kubernetes-environment.ts';
import type { Requirement } from './requirement.ts';
import { runSupervisor } from './simulated/run-supervisor.ts';
import { missingSupervision, SupervisedEnvironment } from './simulated/supervised-environment.ts';

type Faults = Pick<Capabilities, 'faults' | 'missing'>;

/**
 * Finds out which environments work on this machine and how to enable the others. `builtInSimulation`: the simulator of the built-in node.
 * Each probe removes what it has created, except the node image.
 */
export async function checkMachine(
  builtInSimulation: Environment,
  engineCheck: EngineCheck,
): Promise<readonly Requirement[]> {
  const { basics: ofEngine, extras } = await checkEngine(engineCheck);
  const tracer = await checkTracer();
  return [
    { what: 'node', state: 'ok', detail: process.version },
    checkProc(ofEngine[0]?.state === 'ok'),
    ...ofEngine,
    ...extras,
    checkRelay(),
    tracer,
    await checkClockPatch(),
    await checkSupervisor(),
    ...(await checkEnvironments(ofEngine, builtInSimulation, tracer)),
    { what: 'environment kubernetes', state: 'absent', detail: 'not checked; add --namespace NAME' },
    ...(isCheckout() ? [await checkEtcd()] : []), // for the benchmarks
  ];
}

function checkProc(hasEngine: boolean): Requirement {
  if (!hasProc() && hasEngine)
    return { what: '/proc', state: 'absent', detail: 'only needed by --environment process' };
  const detail = 'processes of killed runs can be recognised';
  return hasProc()
    ? { what: '/proc', state: 'ok', detail }
    : { what: '/proc', state: 'missing', detail: 'run on Linux' };
}

async function checkEnvironments(
  ofEngine: readonly Requirement[],
  builtInSimulation: Environment,
  tracer: Requirement,
): Promise<readonly Requirement[]> {
  const lacking = ofEngine.find(({ state }) => state === 'absent');
  const isUntried = ofEngine.some(({ state }) => state === 'untried');
  return Promise.all(
    [
      ...environments.filter((one) => !(one instanceof KubernetesEnvironment)),
      new SupervisedEnvironment(),
      builtInSimulation,
    ].map(async (environment): Promise<Requirement> => {
      const { available, remedies, ...offered } = await environment.capabilities();
      const what = `environment ${environment.name}${environment === builtInSimulation ? ', built-in node' : ''}`;
      const { hasContainers, isVirtual } = traitsOf(environment.name);
      const { faults, missing } = isVirtual || tracer.state === 'ok' ? offered : withoutTracer(offered);
      if (!available && isVirtual && (await whyNoSimulatingContainer()) === null) return { what, ...movedSimulation() };
      if (available && hasContainers && lacking !== undefined) {
        const rest = [addressesName, clusterName].includes(lacking.what) ? 'no definition works; ' : '';
        return { what, state: 'absent', detail: `${rest}see "${lacking.what}" above` };
      }
      if (!available) {
        const hasNoEngine = hasContainers && lacking?.what === engineName;
        return { what, state: 'absent', detail: hasNoEngine ? `see "${engineName}" above` : remedies.join(' ') };
      }
      // No change of the machine gives the simulator of the built-in node more faults.
      const offer = environment === builtInSimulation ? [listedFaults(faults)] : offerText({ missing });
      return { what, state: hasContainers && isUntried ? 'untried' : 'ok', detail: [...offer, ...remedies].join(' ') };
    }),
  );
}

/** An environment knows only the usual obstacles to tracing. The probe has tried it. */
function withoutTracer({ faults, missing }: Faults): Faults {
  const untraced = supportedFaults({ lacks: { calls: 'see "tracer" above' } });
  const lost = Object.entries(untraced.missing).filter(([word]) => faults.some((kind) => kind === word.split(':')[0]));
  return {
    faults: faults.filter((kind) => untraced.faults.includes(kind)),
    missing: { ...Object.fromEntries(lost), ...missing },
  };
}

/** Only a run may start a privileged container, so it is not tried. */
function movedSimulation(): Omit<Requirement, 'what'> {
  const moves =
    'this machine cannot simulate (see "supervisor" above), so simulations move into a privileged container';
  const isGiven = consent();
  if (isGiven === false)
    return { state: 'absent', detail: `${moves} only with --privileged, because you have said no` };
  return {
    state: 'untried',
    detail: isGiven === true ? moves : `${moves}; Ballotproof asks first, or takes --privileged`,
  };
}

/** A kind of fault as users know it. Custom faults and actions have no common word in `--nemesis`. */
function faultWord(kind: string): string {
  if (kind === 'own') return 'custom faults';
  if (kind === 'action') return 'actions';
  return namedFaults.find((named) => named.kind === kind)?.word ?? kind;
}

function listedFaults(faults: Faults['faults']): string {
  return `faults: ${faults.map(faultWord).join(', ')}.`;
}

/** Lists the unavailable faults, grouped by reason. */
function offerText({ missing }: Pick<Faults, 'missing'>): readonly string[] {
  const byReason = Map.groupBy(Object.entries(missing), ([, reason]) => reason);
  const lacks = Array.from(
    byReason,
    ([reason, words]) => `No ${words.map(([kind]) => faultWord(kind)).join(', ')}: ${reason}.`,
  );
  return [...lacks, lacks.length === 0 ? 'All faults work.' : 'The other faults work.'];
}

async function checkClockPatch(): Promise<Requirement> {
  const what = 'clock patch';
  const missing = await tryClockPatch();
  if (missing !== null) return { what, state: 'absent', detail: missing };
  return { what, state: 'ok', detail: 'a test process read a wrong clock, so clock faults work with --system' };
}

function checkRelay(): Requirement {
  const what = 'packet relay';
  const missing = missingTunnels();
  if (missing !== null) return { what, state: 'absent', detail: missing };
  return { what, state: 'ok', detail: 'link faults and --link-delay work with --system' };
}

async function checkTracer(): Promise<Requirement> {
  const what = 'tracer';
  const failure = await tryTracing();
  if (failure !== null) return { what, state: 'absent', detail: failure };
  return { what, state: 'ok', detail: 'traced a test process, as the faults delay, crash and error need' };
}

async function checkSupervisor(): Promise<Requirement> {
  const what = 'supervisor';
  const tried = await trySimulation();
  if (typeof tried === 'string')
    return { what, state: 'absent', detail: `only needed by --environment sim with --system: ${tried}` };
  const works = 'ran a test process in virtual time, so --environment sim works with --system';
  return {
    what,
    state: 'ok',
    detail: tried.processor === 'simulated' ? works : `${works}. ${realProcessorText(tried.processor)}`,
  };
}

/** What a seed depends on if the processor cannot be hidden. */
function realProcessorText(processor: string): string {
  const seen = `Programs see the real processor, ${processor}, so a seed may give another run on another machine`;
  return process.arch === 'x64'
    ? `${seen}. A program that uses rdrand does not repeat. To hide it, the processor needs cpuid_fault and the features of x86-64-v3`
    : `${seen}. A program that reads a real counter does not repeat; Linux 6.12 or newer can hide that`;
}

/** Only benchmarks need etcd. */
async function checkEtcd(): Promise<Requirement> {
  const env = { ETCD_UNSUPPORTED_ARCH: process.arch }; // without it, etcd 3.4 exits on arm64
  const version = await execa('etcd', ['--version'], { timeout: 5000, env }).catch(() => null);
  if (version === null)
    return {
      what: 'etcd',
      state: 'absent',
      detail: 'only needed by benchmarks; apt-get install etcd-server',
    };
  return { what: 'etcd', state: 'ok', detail: /^etcd Version.*/m.exec(version.stdout)?.[0] ?? '' };
}

const timeLimitMs = 30_000;
/** Longer than the time limit, so only virtual time lets it end. */
const sleepSeconds = 60;

/** Lets a test process sleep in virtual time. Returns the machine that it has seen, or why it fails, with the remedy. */
async function trySimulation(): Promise<SimulationEnd['machine'] | string> {
  const missing = missingSupervision();
  if (missing !== null) return missing;
  let directory: string | undefined;
  try {
    directory = mkdtempSync(join(tmpdir(), 'ballotproof-doctor-'));
    const controller = {
      file: '/bin/sh',
      args: ['-c', `sleep ${sleepSeconds}`],
      env: { PATH: process.env['PATH'] ?? '' },
    };
    const { reason, machine } = await runSupervisor(
      {
        seed: 1,
        epochSeconds: Date.parse(usualStartDate) / 1000,
        nodes: [],
        directory,
        folders: { home: null, project: null },
        shown: [],
        sources: {},
        prepared: null,
        trace: 'trace.gz',
        controller,
        secrets: {},
        untilNs: null,
      },
      { onMessage: () => undefined, stop: new AbortController().signal, abandon: AbortSignal.timeout(timeLimitMs) },
    );
    if (reason.kind === 'refused') return `a test process was refused: ${reason.sentence}`;
    if (reason.kind !== 'exited') return `a test process did not end within ${timeLimitMs / 1000} s`;
    return 'code' in reason.exit && reason.exit.code === 0 ? machine : `a test process ${exitText(reason.exit)}`;
  } catch (error) {
    return errorLine(error);
  } finally {
    if (directory !== undefined) rmSync(directory, { recursive: true, force: true });
  }
}
