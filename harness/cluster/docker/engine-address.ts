import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { fileTextOrNull, isCheckout, jsonOrNull } from '#foundation';

/** Where a container engine listens. `name` is for messages; `options` are for the client; `variables` direct the `docker` command to it. */
export type EngineAddress = Readonly<{
  name: string;
  options: Docker.DockerOptions;
  variables: Readonly<Record<string, string>>;
}>;

/** Why no engine can be used, and what to do. `spoiledBy`: as in `OperatingError`. */
export type NoEngine = Readonly<{ reason: string; remedy: string; spoiledBy?: string }>;

export type EngineSurroundings = Readonly<{ env: Readonly<Record<string, string | undefined>>; home: string }>;

/** The remedy when no engine responds. */
export const setupRemedy: string = `Install and start Docker${isCheckout() ? ' ("npm run docker:setup" does it on Debian and Ubuntu)' : ''}, or use --environment process.`;

const contextRemedy =
  '"docker context ls" lists the contexts, and "docker context use" selects one. Or use --environment process.';

/**
 * The address that the `docker` command would use: `DOCKER_HOST`, else the current Docker context. Without either it is the
 * first existing socket of the system, of Docker Desktop on macOS, or of a rootless engine.
 */
export function engineAddress(
  { env, home }: EngineSurroundings = { env: process.env, home: homedir() },
): EngineAddress | NoEngine {
  const host = env['DOCKER_HOST'];
  if (isSet(host)) return { name: host, options: {}, variables: hostVariables(host) }; // the client reads DOCKER_HOST and the variables for TLS
  const directory = isSet(env['DOCKER_CONFIG']) ? env['DOCKER_CONFIG'] : join(home, '.docker');
  const context = isSet(env['DOCKER_CONTEXT']) ? env['DOCKER_CONTEXT'] : currentContext(directory);
  if (isSet(context) && context !== 'default') return addressOfContext(directory, context);
  const runtime = env['XDG_RUNTIME_DIR'];
  const sockets = [
    '/var/run/docker.sock',
    join(home, '.docker/run/docker.sock'),
    ...(isSet(runtime) ? [join(runtime, 'docker.sock')] : []),
  ];
  const socketPath = sockets.find((path) => existsSync(path));
  return socketPath === undefined
    ? { reason: 'no container engine is running here', remedy: setupRemedy }
    : { name: socketPath, options: { socketPath }, variables: hostVariables(`unix://${socketPath}`) };
}

function hostVariables(host: string): EngineAddress['variables'] {
  return { DOCKER_HOST: host, DOCKER_CONTEXT: '' };
}

/** The files of a context are in folders named after the SHA-256 of its name. */
function addressOfContext(directory: string, context: string): EngineAddress | NoEngine {
  const id = createHash('sha256').update(context).digest('hex');
  const meta = readJson(join(directory, 'contexts/meta', id, 'meta.json'));
  const host = textAt(meta, 'Endpoints', 'docker', 'Host');
  if (host === null) {
    return { reason: `the Docker context "${context}" does not exist or names no host`, remedy: contextRemedy };
  }
  const name = `${host} (Docker context "${context}")`;
  const variables = { DOCKER_CONTEXT: context };
  if (host.startsWith('unix://')) return { name, variables, options: { socketPath: host.slice('unix://'.length) } };
  const url = URL.canParse(host) ? new URL(host) : null;
  if (url?.protocol !== 'tcp:')
    return { reason: `${name} is neither a socket nor a TCP address`, remedy: contextRemedy };
  const tls = join(directory, 'contexts/tls', id, 'docker');
  const keys = Object.fromEntries(
    ['ca', 'cert', 'key'].flatMap((file) => {
      const path = join(tls, `${file}.pem`);
      return existsSync(path) ? [[file, readFileSync(path, 'utf8')]] : [];
    }),
  );
  const protocol = Object.keys(keys).length > 0 ? 'https' : 'http';
  return {
    name,
    variables,
    options: { host: url.hostname, port: url.port === '' ? 2375 : url.port, protocol, ...keys },
  };
}

/** The context that `docker context use` has selected; null without one. */
function currentContext(directory: string): string | null {
  return textAt(readJson(join(directory, 'config.json')), 'currentContext');
}

/** Null when there is no such file, or it is not JSON. */
function readJson(path: string): unknown {
  return jsonOrNull(fileTextOrNull(path) ?? '');
}

function textAt(value: unknown, ...path: readonly string[]): string | null {
  let current = value;
  for (const key of path) {
    if (typeof current !== 'object' || current === null) return null;
    current = (current as Readonly<Record<string, unknown>>)[key];
  }
  return typeof current === 'string' && current !== '' ? current : null;
}

function isSet(value: string | null | undefined): value is string {
  return value !== undefined && value !== null && value !== '';
}
