import { UsageError, waitUntil } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { textOf, within } from '../clients/session-endpoint.ts';
import type { SystemDefinition } from '../definition.ts';
import { withNodesOf } from '../nodes/node-origins.ts';
import type { BundledClient, Login, Server } from './bundled-client.ts';
import type { Reported, ReportedByNode } from './server-settings.ts';
import { Servers } from './servers.ts';
import type { Speaks } from './speaks-field.ts';
import type { Spoken } from './spoken-cluster.ts';

type Start = Readonly<{
  servers: Servers;
  client: BundledClient;
  speaks: Speaks;
  timeoutMs: number;
}>;

/** An image may create its data first, and a job may join the nodes after a pause. */
const startSecondsDefault = 120;
/** By default, replicas of Redis, PostgreSQL and MySQL take up to a minute to replace a dead connection. */
const agreeSeconds = 75;
const attemptMs = 15_000;

/** A definition with the clients and the promises of the system that it speaks. Its own keys win. */
export function withBundledClient(
  definition: SystemDefinition,
  { speaks, client, spoken }: Readonly<{ speaks: Speaks; client: BundledClient; spoken: Spoken }>,
): SystemDefinition {
  const { nodes, needs, data, recovers, elects = true, converges = false, faults = [], without = [] } = spoken.cluster;
  const { roles, hunt = {}, startSeconds = startSecondsDefault } = definition;
  const servers = new Servers(client, speaks, spoken);
  const start = { servers, client, speaks, timeoutMs: startSeconds * 1000 };
  const asking =
    <Answer>(ask: (at: Server) => Answer | Promise<Answer>) =>
    async (at: ClusterNode): Promise<Answer> =>
      ask(await servers.at(at));
  const { leader, ownSet } = nodes.length > 1 ? client : { leader: undefined, ownSet: undefined };
  const ofRole = { ...(needs !== undefined && { needs }), ...(data !== undefined && { data }) };
  return withNodesOf(definition, {
    ...(Object.keys(roles ?? {}).length <= 1 && ofRole),
    ...(leader !== undefined && elects && { leader: asking(leader) }),
    ...(ownSet !== undefined && converges && { localRead: asking(ownSet), agreeSeconds }),
    promisesRecovery: recovers,
    ...definition,
    ...(speaks.role !== null && { roles: { ...roles, [speaks.role]: { ...ofRole, ...roles?.[speaks.role] } } }),
    ...(!speaks.hasReady && { ready: asking(client.ready) }),
    spoken,
    startSeconds,
    load: { rate: '50', ...definition.load },
    hunt: {
      ...hunt,
      faults: [...(hunt.faults ?? []), ...faults],
      // The script of an image does not promise to survive a crash while it creates the data.
      without: [...(hunt.without ?? []), ...without, 'first-start'],
    },
    prepare: (first) => prepare(first, start),
    ...(client.askSettings !== undefined && { askSettings: (first) => askSettings(first, start) }),
    workloads: Object.fromEntries(Object.entries(client.workloads).map(([name, open]) => [name, asking(open)])),
  });
}

/** Servers that know nothing of each other would seem to lose writes, so they are refused. @throws UsageError */
async function prepare(first: ClusterNode, { servers, client, speaks, timeoutMs }: Start): Promise<void> {
  const objection = async (at: Server): Promise<string | null> => {
    if (at.all.length > 1 && !(await client.areJoined(await Promise.all(at.all.map(at.peer)))))
      return `${at.all.join(', ')} did not become one cluster. Join them in "prepare", or list only one cluster in "services"`;
    await client.prepare?.(at);
    await client.tryWork?.(at);
    return null;
  };
  // The last objection to each login.
  const objections = new Map<Login | undefined, string>();
  const attempt = async (): Promise<boolean> => {
    servers.forgetLogins();
    const found: { at?: Server } = {};
    const tried = servers.at(first).then((at) => {
      found.at = at;
      return objection(at);
    });
    const why = await within(tried, attemptMs).catch(
      (error: unknown) =>
        `the client could not prepare the cluster (${textOf(error)}). It needs a "user" who may create data`,
    );
    if (why === null) return true;
    const { at } = found;
    objections.delete(undefined);
    objections.set(at?.login, why);
    if (at !== undefined) servers.passOver(at);
    return false;
  };
  const patience = { timeoutMs, everyMs: 500, pauseShare: 0.1, ...(first.removed && { signal: first.removed }) };
  if (!(await waitUntil(attempt, patience)))
    throw new UsageError(`"speaks: ${speaks.system}": ${[...new Set(objections.values())].join('; ')}.`);
}

/** A job may still be creating the login. @throws UsageError */
async function askSettings(first: ClusterNode, { servers, client, speaks, timeoutMs }: Start): Promise<ReportedByNode> {
  const reported: Record<string, Reported> = {};
  let why = '';
  const ask = async (): Promise<boolean> => {
    servers.forgetLogins();
    const at = await servers.at(first);
    for (const name of at.all) reported[name] = (await client.askSettings?.(await at.peer(name))) ?? {};
    return true;
  };
  const attempt = (): Promise<boolean> =>
    within(ask(), attemptMs).catch((error: unknown) => {
      why = textOf(error);
      return false;
    });
  if (await waitUntil(attempt, { timeoutMs, everyMs: 500, ...(first.removed && { signal: first.removed }) }))
    return reported;
  throw new UsageError(`"speaks: ${speaks.system}": the client could not ask for the settings (${why}).`);
}
