/** Docker is the judge of the simulator: a service gets the same verdict from both, with each fault. news.py describes the bugs. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, vi } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { baseImage } from '#harness/cluster/testing';
import { faultSource, namedFaults } from '#nemesis';
import { beginOnCalmMachine } from '../../cli/testing/calm-machine.ts';
import { canPlan, nodeForms, systemOf } from '../../cli/testing/planned-features.ts';
import { test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';

/** The faults hit `target`. Each one in `convictedBy` gets a run, whose answer has to match `finding`. All others share a valid run. */
type Service = Readonly<{
  target: 'api' | 'hub';
  bug?: string;
  api?: object;
  hasEachVariant?: true;
  windowSeconds?: number;
}> &
  Readonly<{ convictedBy?: never; finding?: never } | { convictedBy: readonly [string, ...string[]]; finding: RegExp }>;

const environments = ['sim', 'docker'];

const kills = ['kill', 'kill:vanish', 'kill:move', 'kill:vanish-move', 'restart', 'crash', 'error'] as const;
const stuck = /^INVALID: .*after all faults/;
const lost = /^INVALID: .*(?:lost|read)/;
const sysctls = {
  'net.ipv4.tcp_keepalive_time': 1,
  'net.ipv4.tcp_keepalive_intvl': 1,
  'net.ipv4.tcp_keepalive_probes': 1,
};
const storingIn = (FOLDERS: string): object => ({ environment: { FOLDERS } });

const services: Readonly<Record<string, Service>> = {
  // Many restarts in a row delay the schedule, which then leaves only a quarter of a window between two faults.
  // That has to outlast the timeout of an operation, and the second in which the service reconnects.
  correct: { target: 'api', hasEachVariant: true, windowSeconds: 12 },
  'correct caller': { target: 'hub' },
  'keepalive by sysctls': { target: 'hub', bug: 'patient', api: { sysctls } },
  'data in each kind of volume': {
    target: 'api',
    api: { ...storingIn('/of-image /anonymous /folder /named/HOST'), hostname: 'fixed' },
  },
  'pid file': { target: 'api', bug: 'pid', convictedBy: kills, finding: /^INVALID: .*another server/ },
  'no keepalive': { target: 'hub', bug: 'deaf', convictedBy: ['kill:vanish', 'kill:vanish-move'], finding: stuck },
  // It notices a restarted hub only when TCP sends its question again, which may be 7 s after the kill.
  'keepalive alone': {
    target: 'hub',
    bug: 'talkative',
    windowSeconds: 8,
    convictedBy: ['kill:vanish-move'],
    finding: stuck,
  },
  'cached address': { target: 'hub', bug: 'cached', convictedBy: ['kill:move', 'kill:vanish-move'], finding: stuck },
  'one connection': { target: 'hub', bug: 'loyal', convictedBy: [...kills, 'stop', 'recreate'], finding: stuck },
  'data beside the volume': { target: 'api', api: storingIn('/beside'), convictedBy: ['recreate'], finding: lost },
  'data under the host name': {
    target: 'api',
    api: storingIn('/named/HOST'),
    convictedBy: ['recreate'],
    finding: lost,
  },
};

// A kind draws one of its variants, except those that need a capability of their own.
const kinds = await inBoth(
  namedFaults.flatMap(({ word, kind }) => [
    word,
    ...Object.keys(faultSource(kind).variantNeeds ?? {}).map((one) => `${word}:${one}`),
  ]),
);
const variants = await inBoth(
  namedFaults.flatMap(({ word, kind }) => {
    const { variants: usual, namedVariants = [] } = faultSource(kind);
    return [...(usual.length === 0 ? [word] : []), ...[...usual, ...namedVariants].map((one) => `${word}:${one}`)];
  }),
);

vi.setConfig({ maxConcurrency: 3 });

// Simulations fill the cores, so none of them runs beside the containers.
describe.each(environments)('%s', { tags: ['simulator', 'docker', 'compose'] }, (environment) => {
  if (environment === 'docker') beginOnCalmMachine();
  for (const [name, service] of Object.entries(services)) {
    const { convictedBy = [], finding = /^INVALID/, hasEachVariant } = service;
    // The api only listens to the hub, so muting it stops no data, and a run that asks for that is unknown.
    const ofApi = variants.filter((fault) => fault !== 'partition:mute');
    const others = (hasEachVariant ? ofApi : kinds).filter((fault) => !convictedBy.some((one) => one === fault));
    const cells = [
      { title: `passes ${others.length} faults`, faults: others, answer: /^VALID/ },
      ...convictedBy.map((fault) => ({ title: `fails with ${fault}`, faults: [fault], answer: finding })),
    ];
    for (const { title, faults, answer } of cells) {
      test.concurrent(`${name}: ${title}`, async ({ expect, shell }) => {
        expect(await answerOf(shell, service, faults, environment)).toMatch(answer);
      });
    }
  }
});

/** The faults that the planner aims at a service of a Compose file in both environments. */
async function inBoth(faults: readonly string[]): Promise<readonly string[]> {
  const nodes = nodeForms.compose;
  const system = await systemOf({ nodes }, { data: ['/data'] });
  const possible: string[] = [];
  // The services sync no folder and repair no file, and they take a bad link for a peer that has gone.
  for (const fault of faults.filter((one) => !/^(?:power|disk|link)\b/.test(one))) {
    const plans = environments.map((environment) => canPlan(system, { environment, nodes }, `--nemesis ${fault}@a`));
    if ((await Promise.all(plans)).every(Boolean)) possible.push(fault);
  }
  return possible;
}

async function answerOf(
  shell: Shell,
  { target, bug = 'none', api, windowSeconds = 5 }: Service,
  faults: readonly string[],
  environment: string,
): Promise<string> {
  const context = join(import.meta.dirname, '../../cli/testing/news');
  const common = { build: { context, args: { BASE: await baseImage(await engineOrThrow()) } }, ...storingIn('/named') };
  const compose = {
    services: {
      hub: { ...common, command: 'python3 -S news.py hub 7000 7001', expose: [7000], volumes: ['hub:/named'] },
      api: {
        ...common,
        command: `python3 -S news.py api 8000 hub:7000 hub:7001 ${bug}`,
        volumes: ['api:/named', '/anonymous', './folder:/folder'],
        ...api,
      },
    },
    volumes: { hub: {}, api: {} },
  };
  const definition = {
    compose: 'compose.yaml',
    roles: { hub: {}, api: { clients: true, port: 8000 } },
    promisesRecovery: true,
    startSeconds: 10,
    fail: [500],
    register: { read: 'GET /kv/{key}', write: 'PUT /kv/{key}/{value}' },
  };
  writeFileSync(join(shell.directory, 'compose.yaml'), JSON.stringify(compose));
  writeFileSync(join(shell.directory, 'news.yaml'), JSON.stringify(definition));
  const options = [
    ['--system', join(shell.directory, 'news.yaml'), '--store', shell.storeDirectory],
    ['--environment', environment, '--seed', '1'],
    // A valid run needs a read and a write between any two faults, which may be only a second apart. So the clients have to send
    // enough operations in that time, and must not spend it waiting for an answer that the last fault has lost.
    faults.length > 1 ? ['--rate', '15', '--op-timeout', '2'] : ['--rate', '5'],
    ['--nemesis', faults.map((fault) => `${fault}@${target}`).join()],
    ['--nemesis-interval', String(windowSeconds), '--time-limit', String(windowSeconds * faults.length)],
  ];
  const { stdout, stderr } = await ballotproof(shell, ['run', 'register', ...options.flat()]);
  return stdout || stderr;
}
