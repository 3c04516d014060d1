import { spawnSync } from 'node:child_process';
import module from 'node:module';
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { moduleUrl, suggestion, UsageError } from '#foundation';
import { logPatternsObjection } from './audit/log-pattern.ts';
import { textOf } from './clients/session-endpoint.ts';
import { claimsObjection } from './defined-claims.ts';
import type { SystemDefinition } from './definition.ts';
import { huntObjection } from './hunt-offer.ts';
import { inFolder } from './nodes/in-folder.ts';
import { portsObjection } from './nodes/named-ports.ts';
import { processNameObjection } from './nodes/process-name.ts';
import { versionsObjection } from './nodes/versions.ts';
import { changeObjection, checkedQuorums } from './quorums/declared-quorums.ts';

/** A definition may import these, even if the package is not installed beside it. */
const ownModules: ReadonlyMap<string, `${string}.ts`> = new Map([
  ['ballotproof/system', 'definitions/index.ts'],
  ['ballotproof/run', 'api/run/index.ts'],
] as const);

/**
 * The definition that a TypeScript or JavaScript module exports.
 * @throws UsageError that names the file, and the line if it is known
 */
export async function moduleDefinition(path: string): Promise<SystemDefinition> {
  const file = resolve(path);
  const { definition } = await imported(path, file);
  return checkedDefinition(definition, path, dirname(file));
}

/** A definition with absolute paths. `folder`: where they begin. @throws UsageError with `name` */
export function checkedDefinition(definition: unknown, name: string, folder: string): SystemDefinition {
  const objection = objectionTo(definition);
  if (objection !== null) throw new UsageError(`${name}: ${objection}`);
  const { dockerfile, compose, process, ...others } = definition as SystemDefinition;
  const beside = (path: string): string => resolve(folder, path);
  return {
    ...others,
    ...quorumsOf(others, name, folder),
    ...(dockerfile !== undefined && { dockerfile: beside(dockerfile) }),
    ...(compose !== undefined && { compose: typeof compose === 'string' ? beside(compose) : compose.map(beside) }),
    ...(process !== undefined && {
      process: (at, settings, occasion) => inFolder(resolve(folder), process(at, settings, occasion)),
    }),
  };
}

function quorumsOf(definition: SystemDefinition, name: string, folder: string): Partial<SystemDefinition> {
  try {
    return definition.quorums === undefined ? {} : checkedQuorums(definition.quorums, folder, definition);
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${name}: ${error.message}`) : error;
  }
}

async function imported(path: string, file: string): Promise<Readonly<{ definition: unknown }>> {
  // Node 20 has no such hooks. There the package has to be installed.
  const hooks = (module as Partial<typeof module>).registerHooks?.({
    resolve: (specifier, context, next) => {
      const own = ownModules.get(specifier);
      return own === undefined ? next(specifier, context) : { url: moduleUrl(own).href, shortCircuit: true };
    },
  });
  try {
    const { default: definition } = (await import(pathToFileURL(file).href)) as Readonly<{ default?: unknown }>;
    return { definition };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const isUnread = error instanceof Error && 'code' in error && error.code === 'ERR_UNKNOWN_FILE_EXTENSION';
    const why = isUnread
      ? `Node ${process.versions.node} cannot load TypeScript; use Node 22.18 or newer, or write the definition in JavaScript (.mjs).`
      : textOf(error);
    throw new UsageError(`${path}${lineIn(file, error)}: ${why}`, { cause: isUnread ? undefined : error });
  } finally {
    hooks?.deregister();
  }
}

/** `:12` when the error comes from line 12 of the file. Only `node --check` reports the location of an error in JavaScript. */
function lineIn(file: string, error: unknown): string {
  if (!(error instanceof Error)) return '';
  const options = { encoding: 'utf8', timeout: checkTimeoutMs } as const;
  const text = `${error.stack} ${error instanceof SyntaxError ? spawnSync(process.execPath, ['--check', file], options).stderr : ''}`;
  const after = text.split(file).find((part) => /^:\d/.test(part)) ?? '';
  return /^:\d+/.exec(after)?.[0] ?? '';
}

const checkTimeoutMs = 10_000;

/** All keys of a definition. The compiler reports a missing one. */
const keys: Readonly<Record<Exclude<keyof SystemDefinition, 'failStatuses' | 'usedQuorumPlaceholders'>, true>> = {
  packages: true,
  versions: true,
  image: true,
  dockerfile: true,
  compose: true,
  containers: true,
  profiles: true,
  services: true,
  nodes: true,
  quorums: true,
  claims: true,
  changeQuorums: true,
  zones: true,
  ports: true,
  settings: true,
  choices: true,
  hunt: true,
  secrets: true,
  environment: true,
  files: true,
  command: true,
  process: true,
  processes: true,
  data: true,
  progress: true,
  start: true,
  startSeconds: true,
  ready: true,
  prepare: true,
  leader: true,
  needs: true,
  promises: true,
  load: true,
  without: true,
  promisesRecovery: true,
  agreeSeconds: true,
  alarms: true,
  allowedAlarms: true,
  customFaults: true,
  ownFaults: true,
  customWorkloads: true,
  ownWorkloads: true,
  deduplicates: true,
  workloads: true,
};

/** Why a definition is incomplete; null if it is usable. */
function objectionTo(definition: unknown): string | null {
  if (typeof definition !== 'object' || definition === null) {
    return 'it has to export its definition: "export default defineSystem({ ... })".';
  }
  const [wrongKey] = Object.entries(definition).flatMap(([key, value]) => keyObjection(key, value) ?? []);
  if (wrongKey !== undefined) return wrongKey;
  const { packages, versions, image, dockerfile, compose, containers, process, nodes, quorums, ready, workloads } =
    definition as Partial<SystemDefinition>;
  const isExternal = compose !== undefined || containers !== undefined;
  const origins = [packages, image, dockerfile, compose, containers].filter((origin) => origin !== undefined);
  if (origins.length === 0 && versions === undefined && process === undefined) {
    return 'it specifies no image; add "packages", "image", "dockerfile", "compose" or "containers", or "process" to run without containers.';
  }
  if (isExternal && origins.length > 1)
    return '"compose" and "containers" cannot be combined with an image or with each other.';
  if (!isExternal && quorums === undefined && (!Number.isInteger(nodes) || Number(nodes) < 1))
    return '"nodes" has to be a number, at least 1; write "nodes: 3".';
  if (typeof ready !== 'function') return '"ready" has to be a function that says whether a node serves clients.';
  if (typeof workloads !== 'object' || Object.keys(workloads).length === 0) {
    return '"workloads" must have a client for at least one workload, such as "register".';
  }
  return (
    changeObjection(definition) ??
    processesObjection(definition) ??
    huntObjection(definition) ??
    versionsObjection(definition)
  );
}

/** Keys that are strings in YAML and functions in a module, each with an example. */
const functionExamples: Readonly<Record<string, string>> = {
  command: "(node, settings) => 'exec my-store'",
  process: "(node, settings) => 'exec ./my-store'",
  files: "(node, settings) => ({ '/path': 'text' })",
  environment: "(settings, node) => ({ NAME: 'value' })",
};

function keyObjection(key: string, value: unknown): string | null {
  if (['port', 'register', 'client', 'tls'].includes(key)) {
    return `"${key}" exists only in YAML; in a module, "ready" and the clients in "workloads" open their own connections.`;
  }
  if (!Object.hasOwn(keys, key)) return `unknown key "${key}"; ${suggestion(key, Object.keys(keys))}`;
  if (key === 'claims' && value !== undefined) return claimsObjection(value);
  if ((key === 'alarms' || key === 'allowedAlarms') && value !== undefined) return logPatternsObjection(key, value);
  if (key === 'ports' && value !== undefined) return portsObjection(value);
  if (key === 'quorums' && value !== undefined && typeof value !== 'string') {
    return '"quorums" has to be a string: sizes such as "5/3/3", or the path of a quorum file.';
  }
  if (key === 'agreeSeconds' && value !== undefined && !(typeof value === 'number' && value > 0 && value <= 3600)) {
    return '"agreeSeconds" has to be a number above 0 and up to 3600; write "agreeSeconds: 10".';
  }
  const example = functionExamples[key];
  if (example === undefined || value === undefined || typeof value === 'function') return null;
  return `"${key}" has to be a function, such as ${example}.`;
}

function processesObjection({ processes, command }: Partial<SystemDefinition>): string | null {
  if (processes === undefined) return null;
  if (command === undefined) return '"processes" run beside "command"; add it.';
  return (
    Object.keys(processes)
      .map(processNameObjection)
      .find((objection) => objection !== null) ?? null
  );
}
