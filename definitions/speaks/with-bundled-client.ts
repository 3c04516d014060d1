import { UsageError, waitUntil } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { textOf, within } from '../clients/session-endpoint.ts';
import type { SystemDefinition } from '../definition.ts';
import { withNodesOf } from '../nodes/node-origins.ts';
import type { BundledClient, Server } from './bundled-client.ts';
import { Servers } from './servers.ts';
import type { Speaks } from './speaks-field.ts';
import type { Spoken } from './spoken-cluster.ts';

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
    prepare: (first) => prepare(first, { servers, client, speaks, timeoutMs: startSeconds * 1000 }),
    workloads: Object.fromEntries(Object.entries(client.workloads).map(([name, open]) => [name, asking(open)])),
  });
}

/** Servers that know nothing of each other would seem to lose writes, so they are refused. @throws UsageError */
async function prepare(
  first: ClusterNode,
  {
    servers,
    client,
    speaks,
    timeoutMs,
  }: Readonly<{ servers: Servers; client: BundledClient; speaks: Speaks; timeoutMs: number }>,
): Promise<void> {
  const objection = async (): Promise<string | null> => {
    servers.forgetLogins();
    const at = await servers.at(first);
    if (at.all.length > 1 && !(await client.areJoined(await Promise.all(at.all.map(at.peer)))))
      return `${at.all.join(', ')} did not become one cluster. Join them in "prepare", or list only one cluster in "services"`;
    await client.prepare?.(at);
    return null;
  };
  const last: { why: string | null } = { why: null };
  const attempt = async (): Promise<boolean> => {
    last.why = await within(objection(), attemptMs).catch(
      (error: unknown) =>
        `the client could not prepare the cluster (${textOf(error)}). It needs a "user" who may create data`,
    );
    return last.why === null;
  };
  if (
    !(await waitUntil(attempt, {
      timeoutMs,
      everyMs: 500,
      pauseShare: 0.1,
      ...(first.removed && { signal: first.removed }),
    }))
  )
    throw new UsageError(`"speaks: ${speaks.system}": ${last.why}.`);
}
