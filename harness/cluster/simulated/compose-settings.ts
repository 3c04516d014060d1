/** What the keys of a Compose service mean in a simulation. */

import { commandWords, errorMessage, isObject, oneLine, UsageError } from '#foundation';
import type { Sysctls } from '#simulator';
import type { ComposeService } from '../compose/compose-file.ts';
import { listedPorts } from '../compose/ports.ts';
import { type HealthSettings, type ImageSettings, imageSettings } from '../images/image-settings.ts';
import type { Service, StartCondition } from './service.ts';

const unitsMs: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1, us: 0.001 };

type GivenHealth = Readonly<{
  test?: string | readonly string[];
  disable?: boolean;
  interval?: string;
  timeout?: string;
  start_period?: string;
  start_interval?: string;
  retries?: number | string;
}>;

/** The settings of the image, with those that the service replaces. */
export function serviceSettings(service: ComposeService, image: ImageSettings = imageSettings({})): ImageSettings {
  const {
    entrypoint = null,
    command = null,
    environment = {},
    user,
    working_dir: folder,
    stop_signal: signal,
  } = service;
  return {
    ...image,
    entrypoint: entrypoint === null ? image.entrypoint : wordsOf(entrypoint),
    command: command === null ? (entrypoint === null ? image.command : []) : wordsOf(command),
    variables: withEnvironment(image.variables, environment),
    user: String((user as string | number | undefined) ?? image.user),
    folder: (folder as string | undefined) ?? image.folder,
    ports: [...new Set([...listedPorts(service), ...image.ports])],
    stopSignal: (signal as string | undefined) ?? image.stopSignal,
    health: healthSettings(service['healthcheck'] ?? {}, image.health),
  };
}

/** A variable without a value is removed. */
function withEnvironment(variables: ImageSettings['variables'], environment: unknown): ImageSettings['variables'] {
  const given: readonly (readonly unknown[])[] = Array.isArray(environment)
    ? environment.map((text) => String(text).split(/=(.*)/s, 2))
    : Object.entries(environment ?? {});
  const all: Readonly<Record<string, string | number | boolean | null>> = {
    ...variables,
    ...Object.fromEntries(given.map(([name, value = null]) => [name, value])),
  };
  return Object.fromEntries(
    Object.entries(all).flatMap(([name, value]) => (value === null ? [] : [[name, String(value)]])),
  );
}

/** They are written like variables, as a list or as a map. A name may have slashes in place of dots. */
export function sysctlsOf({ sysctls }: ComposeService): Sysctls {
  return Object.fromEntries(
    Object.entries(withEnvironment({}, sysctls)).map(([name, value]) => [
      name.trim().replaceAll('/', '.'),
      value.trim(),
    ]),
  );
}

/** The commands of `post_start`. */
export function startHooks({ post_start: hooks }: ComposeService): Service['hooks'] {
  return [hooks]
    .flat()
    .filter(isObject)
    .map(({ command, environment, user, working_dir: folder }) => ({
      words: wordsOf(command),
      variables: withEnvironment({}, environment),
      ...(typeof user === 'string' && { user }),
      ...(typeof folder === 'string' && { folder }),
    }));
}

/** The services that it waits for, but whose failure does not stop it. */
export function optionalServices({ depends_on: needed = {} }: ComposeService): readonly string[] {
  return Object.keys(needed).filter((name) => needed[name]?.required === false);
}

/** `running`: the services that start. */
export function neededServices(
  { depends_on: needed = {}, links = [] }: ComposeService,
  running: readonly string[],
): Service['needs'] {
  const linked = (links as readonly string[]).map((link) => [link.replace(/:.*/, ''), 'service_started'] as const);
  const named = Object.entries(needed).map(
    ([name, { condition = 'service_started' }]) => [name, condition as StartCondition] as const,
  );
  return Object.fromEntries([...linked, ...named].filter(([name]) => running.includes(name)));
}

export function restartRule({ restart, deploy }: ComposeService): Service['restart'] {
  const policy = deploy?.['restart_policy'] as Readonly<{ condition?: string; max_attempts?: number }> | undefined;
  const [condition, times] =
    policy === undefined ? String(restart).split(':') : [policy.condition ?? 'any', policy.max_attempts];
  if (condition === 'on-failure') return { after: 'failure', times: Number(times) || null };
  return ['always', 'unless-stopped', 'any'].includes(String(condition)) ? { after: 'any', times: null } : null;
}

/** In bytes; undefined: it has none. Compose 1 leaves sizes such as `1.5g` as they are. */
export function memoryLimit({ mem_limit: own, deploy }: ComposeService): number | undefined {
  const limited = [deploy?.['resources'], 'limits', 'memory'].reduce((part, key) =>
    isObject(part) ? part[String(key)] : undefined,
  );
  const [, count, unit = ''] = /^([\d.]+) ?([kmgt]?)i?b?$/.exec(String(limited ?? own).toLowerCase()) ?? [];
  return Math.round(Number(count) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit)) || undefined;
}

/** Undefined: it has no `stop_grace_period`. */
export function stopGraceMs({ stop_grace_period: period }: ComposeService): number | undefined {
  return typeof period === 'string' ? msOf(period) : undefined;
}

/** Of a duration such as `1m30s`. */
function msOf(text = ''): number {
  return [...text.matchAll(/([\d.]+)([a-z]+)/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (unitsMs[unit] ?? 0),
    0,
  );
}

function healthSettings(
  { test, disable, interval, timeout, start_period, start_interval, retries }: GivenHealth,
  image: HealthSettings,
): HealthSettings {
  return {
    test: disable === true ? [] : typeof test === 'string' ? ['CMD-SHELL', test] : (test ?? image.test),
    intervalMs: msOf(interval) || image.intervalMs,
    timeoutMs: msOf(timeout) || image.timeoutMs,
    startMs: msOf(start_period) || image.startMs,
    startIntervalMs: msOf(start_interval) || image.startIntervalMs,
    retries: Number(retries) || image.retries,
  };
}

/** Compose 1 leaves a command as one text. It is split as by a shell, but nothing is expanded. */
function wordsOf(command: unknown): readonly string[] {
  if (Array.isArray(command)) return command.map(String);
  try {
    return commandWords(String(command));
  } catch (error) {
    throw new UsageError(`the Compose file has the command "${oneLine(String(command), 40)}": ${errorMessage(error)}`);
  }
}
