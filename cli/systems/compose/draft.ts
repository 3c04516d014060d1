import { takenNames } from '#definitions';
import { UsageError } from '#foundation';
import type { UserProject } from '#harness/environments';
import { equalServices, stemOf } from './equal-services.ts';
import { type FirstOperation, firstOperation, healthProbe, type Probe } from './first-operation.ts';
import { leftOut } from './service-kinds.ts';
import { type StackService, stackService } from './stack-service.ts';

export type DraftRole = Readonly<{
  name: string;
  services: readonly string[];
  nodeCount: number;
  servesClients: boolean;
  restart: 'always' | 'on-failure' | null;
  /** The request that shows whether it is ready; null: there is none. */
  ready: Probe | null;
}>;

/** A definition before it is put into words. `notes` and `guesses` are sentences for the user. */
export type Draft = Readonly<{
  profiles: readonly string[];
  roles: readonly DraftRole[];
  operation: FirstOperation | null;
  /** The longest `start_period` of a health check. */
  startSeconds: number;
  notes: readonly string[];
  guesses: readonly string[];
}>;

export type DraftedProject = Pick<UserProject, 'file' | 'disabled' | 'path'>;

const nameLengthMax = 30;

/** The definition for a project, without its `secrets`. It takes a profile only if the services without one give the clients nothing to ask. @throws UsageError */
export function draftOf(project: DraftedProject, secrets: readonly string[]): Draft {
  const { file, disabled, path } = project;
  const off = new Set(Object.values(disabled).flatMap(({ profiles = [] }) => profiles));
  // COMPOSE_PROFILES may not be set when the definition is used.
  const on = Object.values(file.services).flatMap(({ profiles = [] }) => profiles.filter((one) => !off.has(one)));
  const usual = draftWith(project, [...new Set(on)], secrets);
  const others = [...off].toSorted().map((profile): Draft => {
    const draft = draftWith(project, [...usual.profiles, profile], secrets);
    return { ...draft, guesses: [`the system needs the profile ${profile}.`, ...draft.guesses] };
  });
  const all = [usual, ...others];
  const draft = all.find(({ operation }) => operation !== null) ?? all.find(({ roles }) => roles.length > 0);
  if (draft !== undefined) return draft;
  throw new UsageError(
    `${path} has no service that can be tested. ${[...usual.notes, ...usual.guesses].join(' ')}`.trim(),
  );
}

function draftWith(
  { file: given, disabled }: DraftedProject,
  profiles: readonly string[],
  secrets: readonly string[],
): Draft {
  const added = Object.entries(disabled).filter(([, own]) => own.profiles?.some((one) => profiles.includes(one)));
  const file = { ...given, services: { ...given.services, ...Object.fromEntries(added) } };
  const names = Object.keys(file.services).toSorted((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  const all = names.map((name) => stackService(name, file));
  const reasons = all.map((service) => ({ service, reason: leftOut(service, all) }));
  const tested = reasons.flatMap(({ service, reason }) => (reason === null ? service : []));
  const groups = equalServices(tested);
  const operation = firstOperation(
    groups.flatMap((group) => group.slice(0, 1)),
    secrets,
  );
  const roles: DraftRole[] = [];
  for (const group of groups) {
    const others = [
      ...names.filter((name) => group.length > 1 || name !== group[0]?.name),
      ...roles.map(({ name }) => name),
    ];
    roles.push(roleOf(group, roleName(group, others), operation, secrets));
  }
  const without = (isGuess: boolean): readonly string[] =>
    reasons.flatMap(({ service, reason }) =>
      reason?.isGuess === isGuess ? `${service.name} ${reason.why}, so it has no role and gets no faults.` : [],
    );
  const waiting = Object.keys(disabled).filter((name) => !names.includes(name));
  return {
    profiles,
    roles: roles.toSorted((one, other) => Number(other.servesClients) - Number(one.servesClients)),
    operation,
    startSeconds: Math.max(0, ...tested.map(({ startSeconds }) => startSeconds)),
    notes: [
      ...(operation === null ? [] : [`The first operation is GET ${operation.path}, from ${operation.source}.`]),
      ...without(false),
      ...waiting.map((name) => `${name} does not start without "profiles: [${disabled[name]?.profiles?.[0]}]".`),
      ...tested.flatMap(({ name, restart }) =>
        restart?.times ? `${name} is restarted after each failure, and not only ${restart.times} times.` : [],
      ),
    ],
    guesses: [
      ...groups.flatMap((group) => (group.length > 1 ? `${listed(group)} run the same program.` : [])),
      ...without(true),
      ...(operation?.guesses ?? []),
      ...roles.flatMap(({ servesClients, ready }) => (servesClients ? [] : (ready?.guesses ?? []))),
    ],
  };
}

function roleOf(
  group: readonly StackService[],
  name: string,
  operation: FirstOperation | null,
  secrets: readonly string[],
): DraftRole {
  const servesClients = group.some((service) => service === operation?.service);
  const [own = null, ...others] = group.map((service) => healthProbe(service, secrets));
  const isShared = others.every((probe) => probe?.port === own?.port && probe?.path === own?.path);
  const after = group[0]?.restart?.after;
  return {
    name,
    services: group.map((service) => service.name),
    nodeCount: group.reduce((sum, { count }) => sum + count, 0),
    servesClients,
    restart: after === undefined ? null : after === 'any' ? 'always' : 'on-failure',
    ready: servesClients ? operation : isShared ? own : null,
  };
}

/** A legal name that is not one of `others`, because a target of faults has to mean one thing. */
function roleName(group: readonly StackService[], others: readonly string[]): string {
  const [only = '', ...more] = group.map(({ name }) => name);
  const stems = new Set(group.map(({ name }) => stemOf(name)));
  const wanted = more.length === 0 ? only : (stems.size === 1 && stemOf(only)) || group[0]?.image || only;
  const legal = wanted
    .replaceAll(/[^\w-]/g, '-')
    .replace(/^(?![a-z])/i, 'service-')
    .slice(0, nameLengthMax);
  for (let number = 0; ; number++) {
    const name =
      number === 0 ? legal : `${legal}-${more.length === 0 ? 'service' : 'group'}${number > 1 ? number : ''}`;
    if (![...takenNames, ...others].includes(name)) return name;
  }
}

function listed(group: readonly StackService[]): string {
  const names = group.map(({ name }) => name);
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}
