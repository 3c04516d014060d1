import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { programRoot, type Secrets } from '#foundation';
import { programSites } from '#harness/coverage';
import type { CoverageOption } from '#harness/plan';
import { type HostNetworks, homeFolder, places, type SimulationEnd, type SimulationRequest } from '#simulator';
import { nodeVariables } from '../fixed-variables.ts';
import { runSupervisor } from '../run-supervisor.ts';
import { missingSupervision } from '../supervised-environment.ts';

const testing = join(fileURLToPath(programRoot), 'simulator/testing');
export const programs: string = join(testing, 'programs');
export const nodes: readonly string[] = ['n1', 'n2', 'n3'];

/** The flags of a real controller. */
const oneThread = ['--single-threaded-gc', '--no-concurrent-recompilation', '--no-concurrent-sparkplug'];

export type Simulated = Disposable &
  Readonly<{
    end: SimulationEnd;
    /** Of each node. */
    logs: readonly string[];
    /** The events that the controller got. */
    events: readonly unknown[];
    directory: string;
    trace: string;
  }>;

export type Options = Readonly<{
  seed?: number;
  secrets?: Secrets;
  holds?: Readonly<{ most: number }>;
  untilNs?: number;
  args?: readonly string[];
  networks?: HostNetworks;
  sources?: Readonly<Record<string, string>>;
  memoryBytes?: Readonly<Record<string, number>>;
  logBytes?: number;
  listsPlaces?: NonNullable<SimulationRequest['listsPlaces']>;
  coverage?: CoverageOption | undefined;
  restsIdleMonitors?: boolean;
  isComparable?: boolean;
  tracesEffects?: boolean;
  /** Default: true. */
  weavesClasses?: boolean;
  namedFunctions?: readonly string[];
}>;

let interpreter: string | undefined;

/** The path of the interpreter. `python3` may be a slow script that chooses a version. */
export function python(): string {
  interpreter ??= execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).trim();
  return interpreter;
}

let bundled: Buffer | undefined;

/** The controller as one file. To load its sources under the supervisor would take longer than most programs run. */
function controllerCode(): Buffer {
  const rolldown = fileURLToPath(new URL('node_modules/.bin/rolldown', programRoot));
  bundled ??= execFileSync(process.execPath, [rolldown, join(testing, 'controller.ts'), '--platform', 'node']);
  return bundled;
}

/** Runs a file of `programs` on n1 until it ends. Each node has one port from 20100 on, and the link from n1 to n3 takes 100 ms more. */
export async function simulate(program: string, options: Options = {}): Promise<Simulated> {
  const {
    seed = 1,
    secrets = {},
    untilNs = 3600e9,
    args = [],
    networks = {},
    sources = {},
    coverage,
    ...limits
  } = options;
  const missing = missingSupervision();
  if (missing !== null) throw new Error(`programs cannot be simulated: ${missing}`);
  const [file = '', ...flags] = program.endsWith('.py') ? [python(), '-S'] : ['/bin/sh'];
  const command = { file, args: [...flags, join(programs, program), ...args], env: {} };
  const begin = [{ n1: [20_100], n2: [20_200], n3: [20_300] }, [[0, 0, 100]]];
  const plan = JSON.stringify([begin, { ...command, env: nodeVariables('n1', command) }]);
  const controller = {
    file: process.execPath,
    args: [...oneThread, join(places.run, 'controller.mjs'), plan],
    env: process.env as Record<string, string>,
  };
  const directory = mkdtempSync(join(tmpdir(), 'ballotproof-supervised-'));
  const remove = (): void => rmSync(directory, { recursive: true, force: true });
  const events: unknown[] = [];
  try {
    writeFileSync(join(directory, 'controller.mjs'), controllerCode());
    const end = await runSupervisor(
      {
        seed,
        epochSeconds: Date.UTC(2027, 0) / 1000,
        nodes,
        networks,
        weavesClasses: true,
        ...limits,
        directory,
        folders: { home: homeFolder(), project: null },
        shown: [programs],
        sources,
        prepared: null,
        trace: 'trace.gz',
        ...(coverage !== undefined && { coverage: { nodes, file: 'coverage.json' } }),
        controller,
        secrets,
        untilNs,
      },
      {
        onMessage: (event) => void events.push(event),
        onProgram: coverage,
        onSites: programSites,
        stop: new AbortController().signal,
        abandon: AbortSignal.timeout(300_000),
      },
    );
    const logs = nodes.map((node) => readFileSync(join(directory, 'nodes', node, 'node.log'), 'utf8'));
    return { end, logs, events, directory, trace: join(directory, 'trace.gz'), [Symbol.dispose]: remove };
  } catch (error) {
    remove();
    throw error;
  }
}
