import { resolve } from 'node:path';
import { isObject, suggestion, UsageError, warnOnce } from '#foundation';
import { checked, type Problem } from '#harness/plan';
import type { Proposers, RoleDefinition, SystemDefinition } from '../definition.ts';
import { inFolder } from '../nodes/in-folder.ts';
import { localProcesses } from '../nodes/named-processes.ts';
import { customWorkloadsOf } from '../workload-definition.ts';
import { dataKeys } from './data-keys.ts';
import { moduleSchema } from './definition-schema.ts';
import { isExternal } from './is-external.ts';
import { type BrokenRule, brokenRules } from './key-rules.ts';
import { moduleKeys } from './module-keys.ts';
import { resolvedData, withImagePaths, withKeysOfRoles } from './resolved-data.ts';
import { workloadNames } from './yaml-keys.ts';

type Given = Readonly<Record<string, unknown>>;

/**
 * The definition of a module or of `runTest`, with absolute paths. `folder`: where they begin. A mistake that an earlier release accepted
 * is a warning.
 * @throws UsageError with `name`
 */
export function checkedDefinition(given: unknown, name: string, folder: string): SystemDefinition {
  if (!isObject(given))
    throw new UsageError(`${name}: it has to export its definition: "export default defineSystem({ ... })".`);
  const { problems } = checked(moduleSchema, given);
  const definition = usableValues(given, problems);
  const refused = problems.find((problem) => !wasAccepted(problem, given));
  const rules = refused === undefined ? [...brokenRules(definition), ...workloadRules(definition)] : [];
  const error = refused ?? rules.find(({ acceptedIn }) => acceptedIn === undefined);
  if (error !== undefined) throw new UsageError(`${name}: ${error.message}`);
  for (const { message } of [...problems, ...rules]) warnOnce(name, message);
  const whole = withKeysOfRoles(definition);
  const { proposers, roles } = whole;
  const inOwnFolder = ({ process }: Pick<Proposers, 'process'>): Pick<Proposers, 'process'> =>
    process === undefined ? {} : { process: (at, s, occasion) => inFolder(resolve(folder), process(at, s, occasion)) };
  const helpers = Object.entries(localProcesses(whole)).map(([helper, commandOf]): [string, typeof commandOf] => [
    helper,
    (at, s) => inFolder(resolve(folder), commandOf(at, s)),
  ]);
  return {
    ...whole,
    ...(helpers.length > 0 && { processes: Object.fromEntries(helpers) }),
    ...resolvedData(whole, folder, name),
    ...((definition.actions ?? definition.members ?? definition.once ?? roles) !== undefined && {
      folder: resolve(folder),
    }),
    ...inOwnFolder(definition),
    ...(proposers !== undefined && { proposers: { ...proposers, ...inOwnFolder(proposers) } }),
    ...(roles !== undefined && {
      roles: Object.fromEntries(
        Object.entries(roles).map(([key, role]) => [
          key,
          {
            ...role,
            ...withImagePaths(role, folder),
            ...inOwnFolder(role),
            environment: (s, at) => ({ ...whole.environment?.(s, at), ...role.environment?.(s, at) }),
          } satisfies RoleDefinition,
        ]),
      ),
    }),
  };
}

/**
 * Data as the schema reads it, except `settings`, which the module's own code reads. A wrong number or object stays, because it may have
 * worked. Other wrong values are left out.
 */
function usableValues(given: Given, problems: readonly Problem[]): SystemDefinition {
  const entries = Object.entries(given).flatMap(([key, value]) => {
    const schema =
      key === 'settings' ? undefined : key === 'roles' || key === 'proposers' ? moduleKeys[key] : dataKeys[key];
    if (!problems.some(({ path }) => path[0] === key))
      return [[key, schema === undefined ? value : schema.parse(value)]];
    return typeof value === 'number' || (typeof value === 'object' && value !== null) ? [[key, value]] : [];
  });
  return Object.fromEntries(entries) as SystemDefinition;
}

/** The keys whose values no release checked. A new key does not belong here. */
const uncheckedKeys = new Set(
  `packages image dockerfile compose containers profiles services zones settings choices secrets data processes progress start startSeconds
  prepare leader needs promises load without promisesRecovery deduplicates alarms customFaults ownFaults customWorkloads ownWorkloads`.split(
    /\s+/,
  ),
);

function wasAccepted({ path: [key, inner = ''] }: Problem, given: Given): boolean {
  const { nodes, hunt, ports, workloads } = given;
  if (key === 'ports') return Array.isArray(ports) && ports.length === 0;
  if (key === 'hunt')
    return isObject(hunt) && ['settings', 'faults', 'without'].some((one) => one === inner && hunt[one] === null);
  if (key === 'nodes') return isExternal(given) || (Number.isInteger(nodes) && Number(nodes) > 0);
  return key === 'workloads' ? typeof workloads === 'object' && workloads !== null : uncheckedKeys.has(String(key));
}

function workloadRules(definition: SystemDefinition): readonly BrokenRule[] {
  const path = ['workloads'];
  const names = Object.keys(definition.workloads);
  if (names.length === 0)
    return [{ path, message: '"workloads" must have a client for at least one workload, such as "register".' }];
  const known = [...workloadNames, ...Object.keys(customWorkloadsOf(definition))];
  return names
    .filter((name) => !known.includes(name))
    .map((name) => ({
      path,
      message: `workloads: "${name}" is unknown; ${suggestion(name, known)}`,
      acceptedIn: 'modules',
    }));
}
