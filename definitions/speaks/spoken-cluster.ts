import { posix } from 'node:path';
import { invariant, type Secrets } from '#foundation';
import { externalNodeNames, mountOf, readProject } from '#harness/cluster';
import type { SystemDefinition } from '../definition.ts';
import { externalNodes } from '../nodes/node-origins.ts';
import { readSecrets } from '../nodes/secrets.ts';
import { composeSources } from '../nodes/secrets-of-run.ts';
import type { BundledClient, Login, Promises } from './bundled-client.ts';
import { loginSecrets } from './login-secrets.ts';
import { type ReportedByNode, ServerSettings } from './server-settings.ts';
import { serviceTexts } from './service-texts.ts';
import type { Speaks } from './speaks-field.ts';

/** What a Compose file says about the nodes that speak a bundled system. It is a part of the plan, and has no secret. */
export type SpokenCluster = Promises &
  Readonly<{
    nodes: readonly string[];
    /** The ports that their settings name. */
    ports: readonly number[];
    loginCount: number;
    /** The folders for a simulated disk. Absent: each node has a volume. */
    data?: readonly string[];
  }>;

/** `secrets` has the logins. */
export type Spoken = Readonly<{ cluster: SpokenCluster; secrets: Secrets }>;

/** All images of Bitnami keep their data here. */
const bitnamiFolder = '/bitnami';

/** Reads the Compose file of a definition. Starts nothing. @throws UsageError */
export async function spokenCluster(
  { name, definition }: Readonly<{ name: string; definition: SystemDefinition }>,
  speaks: Speaks,
  client: BundledClient,
  reported: ReportedByNode = {},
): Promise<Spoken> {
  const source = externalNodes(definition);
  invariant(source !== null && 'compose' in source, '"speaks" is refused without "compose"');
  // This comes first, because it hides all secrets in an error of Compose.
  const { names = [] } = (await composeSources(name, definition)) ?? {};
  const declared = readSecrets(name, definition);
  const project = await readProject(source, declared);
  const { services } = project.file;
  const ofRole = definition.roles?.[speaks.role ?? '']?.services;
  const found = (await externalNodeNames(source, declared)).found.filter(
    (one) => ofRole?.includes(one.service) ?? true,
  );
  const nodes = found.map(({ node }) => node);
  const [servers = [], others = []] = [nodes, Object.keys(services).filter((one) => !nodes.includes(one))].map((some) =>
    some.map((one) => ({ ...serviceTexts(one, project), reported: reported[one] })),
  );
  const settings = new ServerSettings(servers, others);
  const logins = chosenLogins(client.logins(settings), speaks, declared);
  const volumes = found.flatMap(({ node, hasVolumes }) =>
    (hasVolumes ? (services[node]?.volumes ?? []) : [])
      .map(mountOf)
      .flatMap(({ type, target }) => (type === 'volume' ? target : [])),
  );
  const { faults = [], without = [], ...promises } = client.promises(settings);
  const { faults: asked = [], without: excluded = [] } = definition.hunt ?? {};
  // A system that need not survive a kill need not survive any other end.
  const isOpen = (fault: string): boolean =>
    ![...asked, ...excluded, ...(excluded.includes('kill') ? faults : [])].includes(fault);
  const cluster = {
    ...promises,
    faults: faults.filter(isOpen),
    without: without.filter(isOpen),
    nodes,
    ports: settings
      .values(
        'port',
        'p',
        String.raw`\w*(?:client|tcp|pg)-?port`,
        String.raw`\w+-port-number`,
        'listen',
        '(?:etcd-)?listen-client-urls',
      )
      .flatMap((value) => /(?:^|:)(\d+)$/.exec(value)?.[1] ?? [])
      .map(Number)
      .filter((port) => port > 0 && port < 2 ** 16),
    loginCount: logins.length,
    ...(found.some(({ hasVolumes }) => !hasVolumes) && {
      data: diskFolders([...volumes, ...client.dataFolders(settings), bitnamiFolder], settings),
    }),
  };
  return { cluster, secrets: loginSecrets(logins, names) };
}

/** The parts that the definition has replace those that were found. `{NAME}` stands for a declared secret. */
function chosenLogins(
  found: readonly Login[],
  { login }: Speaks,
  declared: Readonly<Record<string, string>>,
): readonly Login[] {
  const written = Object.entries(login).map(([field, text]) => [
    field,
    text?.replace(/^\{(\w+)\}$/, (whole, secret: string) => declared[secret] ?? whole),
  ]);
  const all = found.map((one): Login => ({ ...one, ...Object.fromEntries(written) }));
  return [...new Map(all.map((one) => [JSON.stringify([one.user, one.password, one.database]), one])).values()];
}

/** A folder in memory has to stay there, because a disk in its place would hide the loss. */
export function diskFolders(wanted: readonly string[], { servers }: ServerSettings): readonly string[] {
  const isIn = (path: string, folder: string): boolean => !posix.relative(folder, path).startsWith('..');
  const inMemory = ['/dev', ...servers.flatMap(({ tmpfs }) => tmpfs)];
  const folders = wanted
    .filter((path) => /^[\w./-]+$/.test(path))
    .map((path) => posix.resolve('/', path))
    .filter((path) => path !== '/' && !inMemory.some((folder) => isIn(path, folder)));
  return [...new Set(folders)];
}
