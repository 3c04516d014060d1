import { declaredSecrets, failedStage, hiddenSecrets, oneLine, type Secrets, UsageError } from '#foundation';
import type { ClusterNode, NodeAddress, NodeLaunch, System, Unreadiness } from '#interfaces';
import { marksName } from '#workloads';
import { errorKindOf } from '../clients/error-kind.ts';
import { textOf, within } from '../clients/session-endpoint.ts';
import type { SystemDefinition } from '../definition.ts';
import { startSecondsDefault } from '../recovery-keys.ts';
import { listens } from '../roles/listens.ts';
import { declaredRoleOf } from '../roles/node-roles.ts';
import { roleSteps } from '../roles/role-steps.ts';
import type { DefinedSystemParts, SystemState } from './defined-system.ts';
import { failedStart } from './failed-start.ts';
import { DefinedFirstSteps } from './first-steps.ts';
import { tryRequest } from './own-state.ts';

const readyTimeoutMs = 3_000;
const commandLengthMax = 500;
/** A client program has only these words for it. The proxy of a process accepts a connection, and then closes it. */
const noConnection =
  /nothing listens|no connection to|ECONN(REFUSED|RESET)|connection ?(refused|reset)|RemoteDisconnected/i;

type Readiness = Pick<System, 'isReady' | 'hasOnlyConnected' | 'refusal' | 'unreadiness' | 'launch' | 'failedStart'>;
type StartUp = Readiness & Pick<System, 'readyTimeoutMs' | 'firstSteps' | 'roleSteps' | 'prepare' | 'requests'>;

/** How started nodes become a cluster that serves clients. */
export function startUp(state: SystemState): StartUp {
  const { parts, definition, settings, secrets, roleOf, at, actingAt, startedAs, requests } = state;
  const startMs = (definition.startSeconds ?? startSecondsDefault) * 1000;
  const isLeading = async (address: NodeAddress): Promise<boolean> =>
    roleOf(address.node)
      .leader?.(at(address), settings)
      .then(Boolean, () => false) ?? false;
  const stepping = {
    definition,
    settings,
    secrets,
    nodeAt: actingAt,
    timeoutMs: startMs,
    startedAs,
    requests,
    leads: isLeading,
  };
  const firstSteps = new DefinedFirstSteps({
    ...stepping,
    steps: definition.firstSteps?.steps ?? [],
    isFor: ({ node }) => !declaredRoleOf(parts, node).isAuxiliary,
  });
  const ofRoles = roleSteps(definition, stepping, (role, first) =>
    prepareAt(at(first), { ...parts, definition: role }, secrets),
  );
  const readyOf = (node: string): SystemDefinition['ready'] => {
    const role = declaredRoleOf(parts, node);
    if (ofRoles.get(role.name)?.arePending === true) return (place) => listens(place, role.own.port);
    const isPending = firstSteps.arePending && role.servesClients;
    return (isPending ? definition.firstSteps?.listens : undefined) ?? role.definition.ready;
  };
  return {
    readyTimeoutMs: startMs,
    ...(definition.firstSteps !== undefined && { firstSteps }),
    ...(ofRoles.size > 0 && { roleSteps: ofRoles }),
    ...readiness(state, readyOf),
    requests,
    prepare: (first, signal) => {
      requests.forget(first.node);
      return prepareCluster(state, first, signal).catch((error: unknown) => {
        throw error instanceof UsageError ? withRequests(error, state, first.node) : error;
      });
    },
  };
}

function readiness(state: SystemState, readyOf: (node: string) => SystemDefinition['ready']): Readiness {
  const { name, definition, settings, at, directory, explain, requests } = state;
  const refusals = new Map<string, string>();
  const unready = new Map<string, Unreadiness>();
  const onlyConnected = new Map<string, boolean>();
  const served = new Set<string>();
  const roleOf = (node: string): string => declaredRoleOf(state.parts, node).name;
  const hasServingPeer = (node: string): boolean => [...served].some((other) => roleOf(other) === roleOf(node));
  const refuse = (node: string, refusal: string, cause?: unknown): void => {
    const isClosed = ['unsent', 'closed'].includes(errorKindOf(cause)) || noConnection.test(refusal);
    const { error, others } = requests.explain(refusal, node);
    const evidence = error === refusal ? [...others.slice(-1), error].join(': ') : error;
    refusals.set(node, refusal);
    unready.set(node, { stage: isClosed ? 'port' : 'readiness', evidence });
  };
  return {
    isReady: async (address) => {
      try {
        directory.add(at(address));
        const ready = readyOf(address.node);
        const answer = await within(ready.call(definition, at(address), settings), readyTimeoutMs);
        onlyConnected.set(address.node, answer === 'listening');
        if (answer) served.add(address.node);
        if (answer) return true;
        refuse(address.node, '"ready" was not true');
      } catch (error) {
        if (
          state.parts.acceptsFollowers === true &&
          errorKindOf(error) === 'not-leader' &&
          hasServingPeer(address.node)
        )
          return true;
        refuse(address.node, explain(error), error);
      }
      return false;
    },
    hasOnlyConnected: (node) => onlyConnected.get(node) === true,
    refusal: (node) => refusals.get(node) ?? null,
    unreadiness: (node) => unready.get(node) ?? null,
    launch: (node) => launchOf(state, node),
    failedStart: (failure) =>
      failedStart({
        ...failure,
        ...launchOf(state, failure.node),
        system: name,
        unready: unready.get(failure.node) ?? null,
      }),
  };
}

function launchOf({ parts, definition, secrets, commands, started }: SystemState, node: string): NodeLaunch {
  const command = commands.get(node);
  const { own, name: role } = declaredRoleOf(parts, node);
  const { port = own.port ?? definition.containerPort, namedPorts = definition.ports ?? {} } = started.get(node) ?? {};
  const used = definition.usedPorts?.(definition.roles === undefined ? undefined : role);
  const { byClients = [''], byNodes = Object.keys(namedPorts) } = used ?? {};
  // An image may listen on a port without being told, but a process cannot know its own.
  const isUsed = (name: string): boolean => !started.has(node) || [...byClients, ...byNodes].includes(name);
  const all = typeof port === 'number' && own.port !== 'none' ? Object.entries({ '': port, ...namedPorts }) : [];
  return {
    command:
      command === undefined
        ? null
        : oneLine(
            hiddenSecrets(command, secrets)
              .trim()
              .replaceAll(/\s*\n\s*/g, ' ⏎ '),
            commandLengthMax,
          ),
    givenPorts: all.flatMap(([name, number]) =>
      isUsed(name) ? { port: number, name, isForClients: byClients.includes(name) } : [],
    ),
  };
}

function withRequests(failure: UsageError, { requests }: SystemState, node: string): UsageError {
  const { error, others } = requests.explain(failure.message, node);
  failure.message = `${error.replace(/\.?$/, '.')} ${failedStage('first operation', others)}`;
  return failure;
}

async function prepareCluster(state: SystemState, first: NodeAddress, signal?: AbortSignal): Promise<void> {
  const { parts, name, definition, settings, secrets, at, servesClients, askDigest } = state;
  const { digest, localRead } = definition;
  await prepareAt({ ...at(first), ...(definition.spoken && signal && { removed: signal }) }, parts, secrets);
  if (parts.workload.split(',').includes(marksName))
    await definition.pasted?.prove(at({ ...first, ...first.cluster?.find(servesClients) }), signal);
  const failed = (key: string): string => `${name}: "${key}" failed at ${first.node}`;
  if (digest !== undefined) await tryRequest(failed('digest'), () => askDigest(first), secrets);
  if (localRead !== undefined)
    await tryRequest(failed('localRead'), async () => localRead(at(first), settings, 'ready'), secrets);
}

/** @throws UsageError when the definition cannot prepare the node */
async function prepareAt(
  first: ClusterNode,
  { name, definition: { prepare }, settings }: DefinedSystemParts,
  secrets: Secrets,
): Promise<void> {
  if (prepare === undefined) return;
  try {
    await prepare(first, { ...settings, ...declaredSecrets(secrets) });
  } catch (error) {
    const why = hiddenSecrets(textOf(error), secrets);
    throw new UsageError(error instanceof UsageError ? why : `${name}: "prepare" failed at ${first.name}: ${why}`);
  }
}
