/** A definition lists `roles`, has `proposers`, or describes equal nodes. This file gives all three one shape, for planning and running. */
import type { ExternalNodes } from '#interfaces';
import { equalRole } from '#nemesis';
import type { RoleDefinition, SystemDefinition } from '../definition.ts';
import { votingRole } from '../schema/voting-role.ts';
import { listens } from './listens.ts';

/** A role as its definition describes it, before a run gives it nodes. */
export type DeclaredRole = Readonly<{
  name: string;
  /** The keys that the role has itself. */
  own: RoleDefinition;
  /** The definition of its nodes: its own keys over those of the top level. */
  definition: SystemDefinition;
  servesClients: boolean;
  votes: boolean;
  /** Whether it only supports the others, as a database or a worker does. The actions and `prepare` of the top level skip it. */
  isAuxiliary: boolean;
  /** Whether the faults of disks spare it if it names no data. */
  mayBeDataless: boolean;
  /** The services that need a volume if it is to keep its state. */
  storesIn: readonly string[] | 'all';
  /** The fewest nodes that it may get from a Compose file or from running containers. */
  nodesMin: number;
  /** Its nodes are called by this and their number, even if there is only one. Absent: they are called after the role. */
  prefix?: string;
}>;

/** Two proposers are the fewest that can compete. */
const proposersDefault = 2;

/** Equal nodes, proposers and acceptors are all parts of one program. */
const ofOneProgram = { isAuxiliary: false, mayBeDataless: false, storesIn: 'all', nodesMin: 1 } as const;

const known = new WeakMap<SystemDefinition, readonly DeclaredRole[]>();

/**
 * The roles of a definition, in whichever way it names them. Those that serve clients come first, because the first node gets the first
 * requests.
 */
export function declaredRoles(definition: SystemDefinition): readonly DeclaredRole[] {
  const roles =
    known.get(definition) ?? (definition.roles === undefined ? impliedRoles(definition) : listedRoles(definition));
  known.set(definition, roles);
  return roles;
}

/** Whether a definition says how the members of any of its roles change. */
export function declaresMembers(definition: SystemDefinition): boolean {
  return declaredRoles(definition).some((role) => role.definition.members !== undefined);
}

/** The services that are nodes, if those are defined elsewhere. */
export function declaredServices({ services, roles }: SystemDefinition): Pick<ExternalNodes, 'services' | 'ofRoles'> {
  const restarting = Object.values(roles ?? {}).flatMap((own) =>
    (own.restart ?? 'never') !== 'never' ? (own.services ?? []) : [],
  );
  return { ...(services !== undefined && { services }), ...(roles !== undefined && { ofRoles: { restarting } }) };
}

function listedRoles(definition: SystemDefinition): readonly DeclaredRole[] {
  const entries = Object.entries(definition.roles ?? {});
  const isAlone = entries.length === 1;
  const voter = votingRole(definition);
  return entries
    .map(([name, own]) => role(name, { clients: isAlone, ...own }, definition, name === voter))
    .toSorted((one, other) => Number(other.servesClients) - Number(one.servesClients));
}

/** Equal nodes are one role. With `proposers` they are two. */
function impliedRoles(definition: SystemDefinition): readonly DeclaredRole[] {
  const { nodes: count = 1, needs, proposers } = definition;
  const own = { count, ...(needs !== undefined && { needs }) };
  if (proposers === undefined)
    return [{ name: equalRole, own, definition, servesClients: true, votes: true, ...ofOneProgram, prefix: 'n' }];
  const { acceptors = { ready: definition.ready.bind(definition) } } = definition;
  const { nodes = proposersDefault, ...ofProposers } = proposers;
  return [
    {
      ...role('proposers', { ...ofProposers, count: nodes, clients: true }, definition, false),
      ...ofOneProgram,
      prefix: 'p',
    },
    { ...role('acceptors', { ...own, ...acceptors }, definition, true), ...ofOneProgram, prefix: 'n' },
  ];
}

function role(name: string, own: RoleDefinition, whole: SystemDefinition, votes: boolean): DeclaredRole {
  const { clients: servesClients = false, needs, services: storesIn = [], ports: _ports, ...keys } = own;
  const hasImage = (own.image ?? own.packages ?? own.dockerfile) !== undefined;
  const replaced = [
    ...(hasImage ? ['image', 'packages', 'dockerfile', 'versions'] : []),
    // The questions of the top level are for the nodes that serve clients.
    ...(servesClients ? [] : ['ready', 'leader', 'digest', 'localRead']),
    ...(servesClients || whole.proposers !== undefined ? [] : ['members', 'progress']),
  ];
  const inherited = Object.fromEntries(Object.entries(whole).filter(([key]) => !replaced.includes(key)));
  const definition: SystemDefinition = {
    ready: (at) => listens(at, own.port),
    workloads: whole.workloads,
    ...inherited,
    ...keys,
  };
  const nodesMin = typeof needs === 'number' ? needs : 1;
  const isAuxiliary = !servesClients;
  return { name, own, definition, servesClients, votes, isAuxiliary, mayBeDataless: true, storesIn, nodesMin };
}
