import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { isCheckout, textTable } from '#foundation';
import {
  composeRemedy,
  type Engine,
  ensureNodeImage,
  findCompose,
  findEngine,
  hasProc,
  isEngine,
  missingTunnels,
  reachContainers,
  workingPacketFilter,
} from '#harness/environments';
import { exitStatus } from '#harness/judge';
import { environments } from '#harness/runner';
import { paxosSimulation } from '#systems';
import { errorLine } from './print-error.ts';

type Finding = Readonly<{ what: string; state: 'ok' | 'missing' | 'absent'; detail: string }>;

const addresses = 'container addresses';

/** Prints which environments work on this machine and how to enable the others. Returns 255 if none works. */
export async function doctorCommand(): Promise<number> {
  const ofEngine = await engineFindings();
  const findings: readonly Finding[] = [
    { what: 'node', state: 'ok', detail: process.version },
    procFinding(),
    ...ofEngine,
    relayFinding(),
    await composeFinding(),
    ...(await environmentFindings(ofEngine)),
    ...(isCheckout() ? [await etcdFinding()] : []), // for the benchmarks
  ];
  process.stdout.write(`${textTable(findings.map(({ what, state, detail }) => [what, state, detail])).join('\n')}\n`);
  return findings.some(({ state }) => state === 'missing') ? exitStatus.failed : 0;
}

function procFinding(): Finding {
  const detail = 'processes of killed runs can be recognised';
  return hasProc()
    ? { what: '/proc', state: 'ok', detail }
    : { what: '/proc', state: 'missing', detail: 'run on Linux' };
}

/** The container engine and its node image, which only `--environment docker` needs. */
async function engineFindings(): Promise<readonly Finding[]> {
  const found = await findEngine();
  if (!isEngine(found))
    return [{ what: 'container engine', state: 'absent', detail: `${found.reason}. ${found.remedy}` }];
  const { version, apiVersion, kernel, architecture } = found;
  const detail = `${version}, API ${apiVersion}, kernel ${kernel}, ${architecture}`;
  return [{ what: 'container engine', state: 'ok', detail }, ...(await imageFindings(found))];
}

/** Builds the image if necessary: only that shows whether this Node works in it, and the other checks need a container. */
async function imageFindings(engine: Engine): Promise<readonly Finding[]> {
  try {
    const tag = await ensureNodeImage(engine, () => process.stderr.write('building the node image ...\n'));
    return [
      { what: 'node image', state: 'ok', detail: tag },
      await packetFilterFinding(engine, tag),
      await addressFinding(engine, tag),
    ];
  } catch (error) {
    return [{ what: 'node image', state: 'absent', detail: errorLine(error) }];
  }
}

async function packetFilterFinding({ docker }: Engine, image: string): Promise<Finding> {
  const what = 'packet filter';
  try {
    const isNft = (await workingPacketFilter(docker, image)) === 'nft';
    return { what, state: 'ok', detail: isNft ? 'nftables' : 'legacy iptables, because nftables does not work here' };
  } catch (error) {
    return { what, state: 'absent', detail: errorLine(error) };
  }
}

async function addressFinding({ docker }: Engine, image: string): Promise<Finding> {
  const what = addresses;
  try {
    await reachContainers(docker, { image });
    return { what, state: 'ok', detail: 'this machine reaches containers at their addresses, as --system needs' };
  } catch (error) {
    return { what, state: 'absent', detail: errorLine(error) };
  }
}

async function environmentFindings(ofEngine: readonly Finding[]): Promise<readonly Finding[]> {
  const lacking = ofEngine.find(({ state }) => state !== 'ok');
  return Promise.all(
    [...environments, await paxosSimulation.simulation()].map(async (environment): Promise<Finding> => {
      const { available, remedies, faults, missing } = await environment.capabilities();
      const what = `environment ${environment.name}`;
      if (available && environment.name === 'docker' && lacking !== undefined) {
        const rest = lacking.what === addresses ? 'only the built-in node works; ' : '';
        return { what, state: 'absent', detail: `${rest}see "${lacking.what}" above` };
      }
      return available
        ? {
            what,
            state: 'ok',
            detail: [`faults: ${faults.join(', ')}.`, ...remedies, ...missingText(missing)].join(' '),
          }
        : { what, state: 'absent', detail: remedies.join(' ') };
    }),
  );
}

/** Lists the unavailable faults, grouped by reason. */
function missingText(missing: Readonly<Record<string, string>>): readonly string[] {
  const byReason = Map.groupBy(Object.entries(missing), ([, reason]) => reason);
  return Array.from(byReason, ([reason, words]) => `No ${words.map(([word]) => word).join(' and ')}: ${reason}.`);
}

function relayFinding(): Finding {
  const what = 'packet relay';
  const missing = missingTunnels();
  if (missing !== null) return { what, state: 'absent', detail: missing };
  return { what, state: 'ok', detail: 'link faults and --link-delay work with --system' };
}

/** Only definitions with a Compose file need it. */
async function composeFinding(): Promise<Finding> {
  const what = 'Compose';
  const found = await findCompose();
  if (found === null) return { what, state: 'absent', detail: `only needed to test Compose files. ${composeRemedy}` };
  return { what, state: 'ok', detail: `${[found.file, ...found.args].join(' ')} ${found.version}` };
}

/** Only one benchmark needs etcd. */
async function etcdFinding(): Promise<Finding> {
  const env = { ...process.env, ETCD_UNSUPPORTED_ARCH: process.arch }; // without it, etcd 3.4 exits on arm64
  const version = await promisify(execFile)('etcd', ['--version'], { timeout: 5000, env }).catch(() => null);
  if (version === null)
    return {
      what: 'etcd',
      state: 'absent',
      detail: 'only needed by "npm run bench -- node"; apt-get install etcd-server',
    };
  return { what: 'etcd', state: 'ok', detail: version.stdout.split('\n')[0] ?? '' };
}
