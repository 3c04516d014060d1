import type { RoleDefinition, SystemDefinition } from '../definition.ts';
import { isExternal } from '../schema/is-external.ts';
import type { YamlDefinition } from '../schema/key-types.ts';
import { withImagePaths } from '../schema/resolved-data.ts';
import { roleData } from '../schema/role-keys.ts';
import { membersOf } from './action-fields.ts';
import { nodeFields, type YamlSource } from './node-fields.ts';
import { containerPort } from './node-values.ts';
import { prepareSteps } from './prepare-field.ts';
import { textsIn } from './template.ts';

type YamlRole = NonNullable<YamlDefinition['roles']>[string];

/** Makes the questions of a definition. */
type Questions = (source: YamlSource) => Pick<SystemDefinition, 'ready' | 'leader'>;

/** Where a container keeps the {data} of a role that names no folder. */
const dataDefault = '/data';

/** Makes functions from the texts of each role. @throws UsageError */
export function roleFields(source: YamlSource, questions: Questions): Pick<SystemDefinition, 'roles' | 'acceptors'> {
  const { roles, proposers } = source.keys;
  if (proposers !== undefined) return { acceptors: acceptorFields(source.keys) };
  if (roles === undefined) return {};
  const read = Object.entries(roles).map(([name, own]) => [name, roleOf(name, own, source, questions)]);
  return { roles: Object.fromEntries(read) };
}

function roleOf(name: string, own: YamlRole, whole: YamlSource, questions: Questions): RoleDefinition {
  const source = sourceOf(name, own, whole);
  const { data } = source.keys;
  const port = containerPort(whole.keys, name);
  const { ready, leader } = questions(source);
  const { warnOfIgnoredKeys: _, ...program } = nodeFields(source);
  return {
    ...Object.fromEntries(Object.entries(own).filter(([key]) => Object.hasOwn(roleData, key))),
    ...withImagePaths(own, whole.folder),
    ...program,
    ...(own.prepare !== undefined && { steps: prepareSteps(source) }),
    ...(own.members !== undefined && { members: membersOf(own.members, source) }),
    ...(data !== undefined && { data }),
    ...(port !== undefined && { port }),
    ...(isPortless(name, own, whole.keys) && { port: 'none' }),
    ...(own.ready !== undefined && { ready }),
    ...(leader !== undefined && (own.leader ?? own.term) !== undefined && { leader }),
  };
}

/** A role as a definition of its own: its keys over those of the top level. */
function sourceOf(name: string, own: YamlRole, whole: YamlSource): YamlSource {
  const { port: _port, ports: _ports, needs: _needs, services: _services, ...texts } = own;
  const { dockerfile: _dockerfile, term, ...top } = whole.keys;
  const keys = {
    ...top,
    ...(term !== undefined && own.leader === undefined && { term }),
    ...texts,
    environment: { ...top.environment, ...own.environment },
    files: { ...top.files, ...own.files },
  };
  // Only an image of its own knows how to start the role.
  const command = keys.command ?? ((own.image ?? own.dockerfile) === undefined ? keys.process : undefined);
  const usesData = mentions([command, keys.once, keys.environment, keys.files], 'data');
  return {
    ...whole,
    keys: { ...(usesData && { data: [dataDefault] }), ...keys, ...(command !== undefined && { command }) },
    file: whole.file.at('roles', name).over(whole.file),
    // Clients never go on to a node of another role.
    ...(own.clients !== true && Object.keys(top.roles ?? {}).length > 1 && { routes: undefined }),
  };
}

/** A role has a port if it says so, or if its own texts or those of others use its address. */
function isPortless(name: string, own: YamlRole, keys: YamlDefinition): boolean {
  if (own.port !== undefined) return own.port === 'none';
  const isAsked = own.clients === true || Object.keys(keys.roles ?? {}).length === 1;
  const { remove, add, learner } = own.members ?? {};
  const hasRequest = [own.ready, own.leader, remove, add, learner?.add, learner?.promote].some(
    (one) => one !== undefined && !Object.hasOwn(Object(one), 'command'),
  );
  if (isAsked || hasRequest || own.ports !== undefined) return false;
  return isExternal(keys) || !(mentions({ process: keys.process, ...own }, 'port|peers|nodes') || mentions(keys, name));
}

/** The acceptors answer no request, so they are ready when they listen. */
function acceptorFields({ port, process, environment, files, proposers }: YamlDefinition): RoleDefinition {
  if (port !== undefined) return { port };
  const isTold =
    mentions([process, environment], 'port|address') ||
    mentions([process, environment, proposers], 'nodes|peers|acceptors');
  return process === undefined || files !== undefined || isTold ? {} : { port: 'none' };
}

/** Whether a text in `value` has a placeholder whose name matches `names`. */
function mentions(value: unknown, names: string): boolean {
  return textsIn(value).some((text) => new RegExp(`(?<![$\\\\])\\{(${names})[:|}]`).test(text));
}
