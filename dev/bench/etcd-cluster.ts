import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Children } from './children.ts';
import { freePorts, type LoadedCluster, optionArguments, untilReady } from './cluster.ts';
import { DelayedLinks } from './delayed-links.ts';

/** `pids`: in the order of the client ports. */
export type EtcdCluster = LoadedCluster & Readonly<{ pids: readonly number[] }>;

const nodes = 3;
const readyTimeoutMs = 20_000;

/**
 * Without this variable, etcd 3.4 exits on arm64, even with `--version`. Go and Node use the same name for that
 * architecture.
 */
const anyArchitecture = { ETCD_UNSUPPORTED_ARCH: process.arch };

/** The version of the installed etcd, for example `3.4.23`. null: not installed. */
export function etcdVersion(): string | null {
  try {
    const output = execFileSync('etcd', ['--version'], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
      env: { ...process.env, ...anyArchitecture },
    });
    return /etcd Version: (\S+)/.exec(output)?.[1] ?? null;
  } catch {
    return null;
  }
}

/**
 * Starts three etcd nodes on loopback with default settings, so every entry is synced. `linkDelayMs`: additional delay between nodes.
 */
export async function startEtcdCluster(children: Children, directory: string, linkDelayMs = 0): Promise<EtcdCluster> {
  const ports = await freePorts(3 * nodes);
  const names = Array.from({ length: nodes }, (_, index) => `etcd${index + 1}`);
  const url = (port: number | undefined): string => `http://127.0.0.1:${port ?? 0}`;
  const peerPorts = ports.slice(0, nodes);
  const clientPorts = ports.slice(nodes, 2 * nodes);
  const delayedPorts = ports.slice(2 * nodes);
  const links = linkDelayMs === 0 ? null : new DelayedLinks(delayedPorts, peerPorts, linkDelayMs);
  const reachedAt = links === null ? peerPorts : delayedPorts;
  const initialCluster = names.map((name, index) => `${name}=${url(reachedAt[index])}`).join(',');
  const started = names.map((name, index) =>
    children.start(
      'etcd',
      optionArguments({
        name,
        'data-dir': join(directory, name),
        'initial-cluster': initialCluster,
        'listen-peer-urls': url(peerPorts[index]),
        'initial-advertise-peer-urls': url(reachedAt[index]),
        'listen-client-urls': url(clientPorts[index]),
        'advertise-client-urls': url(clientPorts[index]),
        logger: 'zap',
        'log-level': 'error',
      }),
      join(directory, `${name}.log`),
      anyArchitecture,
    ),
  );
  await untilReady(
    started,
    async () => {
      // etcd answers 200 on /health only once it has a leader
      const answers = await Promise.all(clientPorts.map((port) => fetch(`${url(port)}/health`)));
      return answers.every(({ ok }) => ok);
    },
    readyTimeoutMs,
  );
  return {
    kind: 'etcd',
    clientPorts,
    pids: started.flatMap(({ pid }) => pid ?? []),
    [Symbol.asyncDispose]: async () => {
      await Promise.all(started.map((child) => child.stop()));
      await links?.[Symbol.asyncDispose]();
    },
  };
}
