/** Finds the keys of a Compose file that have no effect in a run, and warns about them. */
import { isObject } from '#foundation';
import type { ComposeFile } from './compose-file.ts';

/** `owner`: a service, or for example `the volume data`. `key`: a path such as `deploy.resources.limits.cpus`. */
export type IgnoredKey = Readonly<{ owner: string; key: string }>;

/**
 * The keys that need no warning, as paths. `*` stands for a name that the user chooses. `KEY=VALUE` needs none with that value. The items
 * of a list have the path of the list.
 */
export type QuietKeys = ReadonlySet<string>;

/** Each run has new networks and volumes, so their names and labels cannot matter. */
const ofResources: Readonly<Record<string, QuietKeys>> = {
  network: quietKeys(`name labels external attachable internal driver=bridge enable_ipv4=true ipam.driver=default
    ipam.config.subnet ipam.config.gateway ipam.config.ip_range ipam.config.aux_addresses`),
  volume: quietKeys('name labels driver=local'),
  config: quietKeys('name labels external file content environment'),
  secret: quietKeys('name labels external file content environment'),
};
const ofFile = quietKeys('version name include services networks volumes configs secrets');

/** The runs of a hunt share one warning. */
const given = new Set<string>();

/** Warns once about `keys`, and about those outside the services. `who` ignores them. */
export function warnOfIgnored(
  { file, path }: Readonly<{ file: ComposeFile; path: string }>,
  { who, keys = [] }: Readonly<{ who: string; keys?: readonly IgnoredKey[] }>,
  announce: (line: string) => void,
): void {
  const all = [...Map.groupBy([...keys, ...outsideServices(file)], ({ key }) => key)].map(
    ([key, uses]) => `${key} (${[...new Set(uses.map(({ owner }) => owner))].join(', ')})`,
  );
  if (all.length > 0) announceOnce(`warning: ${path}: ${who} ignores ${all.join(', ')}.`, announce);
}

export function announceOnce(line: string, announce: (line: string) => void): void {
  if (!given.has(line)) announce(line);
  given.add(line);
}

export function quietKeys(text: string): QuietKeys {
  return new Set(text.trim().split(/\s+/));
}

/** The paths in `value` that are not quiet. Extensions and keys that are false or empty do not count. */
export function otherKeys(value: unknown, quiet: QuietKeys, path = ''): readonly string[] {
  if (quiet.has(path) || value === false || value === null) return [];
  if (Array.isArray(value)) return [...new Set(value.flatMap((item) => otherKeys(item, quiet, path)))];
  const prefix = path === '' ? '' : `${path}.`;
  const hasParts = (start: string): boolean => [...quiet].some((key) => key.startsWith(start));
  // A key with parts may have a short form, which is a text or a number.
  if (!isObject(value))
    return hasParts(prefix) || quiet.has(`${path}=${JSON.stringify(value).replaceAll('"', '')}`) ? [] : [path];
  if (!hasParts(prefix)) return Object.keys(value).length === 0 ? [] : [path];
  const isOfNames = hasParts(`${prefix}*.`);
  return Object.entries(value).flatMap(([key, part]) =>
    !isOfNames && key.startsWith('x-') ? [] : otherKeys(part, quiet, prefix + (isOfNames ? '*' : key)),
  );
}

function outsideServices(file: ComposeFile): readonly IgnoredKey[] {
  return [
    ...otherKeys(file, ofFile).map((key) => ({ owner: 'the file', key })),
    ...Object.entries(ofResources).flatMap(([kind, quiet]) =>
      Object.entries(file[`${kind}s`] ?? {}).flatMap(([name, resource]) =>
        otherKeys(resource, quiet).map((key) => ({ owner: `the ${kind} ${name}`, key })),
      ),
    ),
  ];
}
