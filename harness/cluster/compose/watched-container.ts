import { posix } from 'node:path';
import { hiddenSecrets, type Secrets, waitUntil } from '#foundation';
import type { Exit, WatchedService } from '#interfaces';
import { exitOf } from '../docker/container-life.ts';
import { containerOutput } from '../docker/container-output.ts';
import { ruleSet } from '../docker/rule-set.ts';
import { SavedOutput } from '../docker/saved-output.ts';
import type { SideService } from '../side-crashes.ts';
import { awaitJob } from './await-job.ts';
import type { NodeNetwork } from './node-network.ts';

/** The engine notices an exit within this time. */
const exitSeenMs = 2000;
const tailLines = 5;

/** A container during a look. A helper joins its network, because its image may have no tools. */
export function watchedContainer(network: NodeNetwork, all: readonly NodeNetwork[], secrets: Secrets): WatchedService {
  let joinedLife = '';
  let counting: Promise<void> | undefined;
  const named = (addresses: readonly string[]): readonly string[] =>
    all
      .filter((other) => other !== network && other.sources.some((source) => addresses.includes(source)))
      .map(({ node }) => node);
  const join = async (life: string): Promise<void> => {
    joinedLife = life;
    await network.join().catch(async (error: unknown) => {
      const hasEnded = async (): Promise<boolean> =>
        (await network.locate()).StartedAt !== life || network.address === '';
      if (!(await waitUntil(hasEnded, { timeoutMs: exitSeenMs, everyMs: 100 }))) throw error;
    });
  };
  return {
    name: network.node,
    state: async () => {
      const { Running, Restarting, ExitCode, StartedAt, restartCount: restarts } = await network.locate();
      if (!Running || Restarting)
        return { address: '', ports: [], restarts, end: Restarting ? null : exitOf(ExitCode) };
      if (StartedAt !== joinedLife) await join(StartedAt);
      const { address } = network;
      return { address, ports: address === '' ? [] : await network.listeningPorts(), restarts, end: null };
    },
    contacts: async () => {
      const { callers, callees } = await network.contacts();
      return { callers: named(callers), callees: named(callees) };
    },
    imageHasVolume: async () => {
      const { Config, Mounts } = await network.container.inspect();
      const paths = Object.keys(Config.Volumes ?? {}).map((path) => posix.resolve('/', path));
      // Only an anonymous volume has such a name.
      return Mounts.some(({ Name = '', Destination }) => /^[\da-f]{64}$/.test(Name) && paths.includes(Destination));
    },
    received: async () => {
      const others = all.filter((other) => other !== network && other.address !== '');
      const peers = Object.fromEntries(others.map(({ node, sources }) => [node, sources.join()]));
      counting ??= network.setRules(ruleSet({ peers, cutSenders: [], ports: null }));
      await counting;
      return new Map(Array.from(await network.counters(), ([sender, { passed }]) => [sender, passed]));
    },
    logTail: () => containerLogTail(network.container, secrets),
  };
}

/** The container of a service that is no node. */
export function sideContainer(
  name: string,
  container: NodeNetwork['container'],
  { files, secrets }: Pick<SideService, 'files'> & Readonly<{ secrets: Secrets }>,
): SideService {
  const output = new SavedOutput(files.log, secrets);
  const watch = async (...[onExit, abortSignal]: Parameters<SideService['watchExits']>): Promise<void> => {
    for (let isRestarted = true; isRestarted; ) {
      const { StatusCode } = (await container.wait({ condition: 'next-exit', abortSignal })) as { StatusCode: number };
      const { State, HostConfig } = await container.inspect();
      isRestarted = State.Running || State.Restarting;
      // The kernel kills it together with the container whose processes it shares.
      if (StatusCode === 137 && HostConfig.PidMode?.startsWith('container:') === true) continue;
      onExit(exitOf(StatusCode), isRestarted);
    }
  };
  return {
    name,
    // The watch of the engine tells of a container that is gone, and of an engine that does not answer.
    watchExits: (onExit, signal) => void watch(onExit, signal).catch(() => undefined),
    logTail: () => containerLogTail(container, secrets),
    files,
    get logStamps() {
      return output.stamps;
    },
    saveLog: async () => output.save(container, { hasTerminal: (await container.inspect()).Config.Tty }),
  };
}

/** Waits for a container of the key `jobs`. @throws UsageError */
export function awaitContainerJob(
  { node, container }: NodeNetwork,
  secrets: Secrets,
  signal: AbortSignal,
): Promise<void> {
  const end = async (): Promise<Exit | null> => {
    const { Running, Restarting, ExitCode } = (await container.inspect()).State;
    return Running || Restarting ? null : exitOf(ExitCode);
  };
  return awaitJob({ name: node, end, logTail: () => containerLogTail(container, secrets) }, signal);
}

async function containerLogTail(container: NodeNetwork['container'], secrets: Secrets): Promise<string> {
  const text = hiddenSecrets(await containerOutput(container, {}), secrets);
  return text.trimEnd().split('\n').slice(-tailLines).join('\n');
}
