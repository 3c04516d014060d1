import { declaredSecrets, hiddenSecrets, type Secrets, UsageError } from '#foundation';
import type { ClusterNode, Command, ContainerSetup, LocalNode, ProcessSetup, ProcessStart } from '#interfaces';
import { textOf } from '../clients/session-endpoint.ts';
import type { Settings, SystemDefinition } from '../definition.ts';
import { declaredRoles } from '../roles/declared-roles.ts';
import { declaredRoleOf, inRole } from '../roles/node-roles.ts';
import { imagesByNode, roleImages } from '../roles/role-images.ts';
import { amongMembers } from './among-members.ts';
import type { DefinedSystemParts, SystemState } from './defined-system.ts';
import { inFolder } from './in-folder.ts';
import { localNode } from './local-node.ts';
import { inContainer } from './named-ports.ts';
import { launchScript, localLaunchScript, localProcesses } from './named-processes.ts';
import type { NextStarts } from './next-starts.ts';
import { externalNodes } from './node-origins.ts';
import { secretMarks, secretVariables, withSecretValues, withSecretVariables } from './secrets.ts';

/** How the nodes run in containers; null: they cannot. */
export function containerSetup(
  parts: DefinedSystemParts,
  secrets: Secrets,
  { chosenOf, variables, membersOf }: NextStarts,
  commands: SystemState['commands'],
): ContainerSetup | null {
  const { name, definition, image } = parts;
  const settings = (node: ClusterNode): Settings => ({ ...chosenOf(node.name), ...declaredSecrets(secrets) });
  const inCommands = (node: ClusterNode): Settings => ({ ...chosenOf(node.name), ...secretMarks(secrets) });
  const inShell = (script: string): string => withSecretVariables(script, secrets);
  const { start } = definition;
  const roleOf = (node: ClusterNode): SystemDefinition => declaredRoleOf(parts, node.name).definition;
  const { processes = {} } = definition;
  const called = caller(name, secrets);
  const at = (node: ClusterNode): ClusterNode =>
    amongMembers(inRole(inContainer(node, definition.ports), parts), membersOf(node.name));
  const external = externalNodes(definition);
  const images = roleImages(definition, parts.settings, image);
  if (external === null && images.size < declaredRoles(definition).length) return null;
  return {
    image: external ?? { byNode: imagesByNode(parts, images) },
    reachesOutside: definition.reachesOutside === true,
    ...(definition.compose !== undefined && { variables }),
    startsFirstAlone: start === 'first-alone',
    environment: (node) =>
      called('environment', () => ({
        ...secretVariables(secrets),
        ...roleOf(node).environment?.(settings(node), at(node)),
      })),
    data: (node) => declaredRoleOf(parts, node).definition.data ?? [],
    files: (node) => called('files', () => roleOf(node).files?.(at(node), settings(node)) ?? {}),
    script: (node, occasion, { mayEndFile }) => {
      const { command, progress } = roleOf(node);
      if (command === undefined) return null;
      const launches = called('processes', () =>
        Object.entries(processes).map(([process, commandOf]) =>
          launchScript(process, inShell(commandOf(at(node), inCommands(node))), mayEndFile),
        ),
      );
      const main = called('command', () => command(at(node), inCommands(node), occasion));
      commands.set(node.name, [main].flat().join(' '));
      if (typeof main === 'string') return `${launches.join('')}${inShell(main)}`;
      if (launches.length > 0 || progress !== undefined) {
        throw new UsageError(`${name}: "processes" and "progress" need a shell; write "command" as one string.`);
      }
      return main.map((word) => withSecretValues(word, secrets));
    },
    once: (node) => {
      const { once, data: [folder] = [] } = roleOf(node);
      if (once === undefined) return null;
      if (folder === undefined)
        throw new UsageError(
          `${name}: in a container, "once" fills the folders of "data"; add that key for ${node.name}.`,
        );
      return called('once', () => inShell(once({ ...at(node), data: folder }, inCommands(node))));
    },
    progressScript: (node) => {
      const { progress } = roleOf(node);
      return called('progress', () => (progress === undefined ? null : inShell(progress(at(node), inCommands(node)))));
    },
  };
}

/** How the nodes run as local processes. */
export function processSetup(
  parts: DefinedSystemParts,
  secrets: Secrets,
  { chosenOf, membersOf }: NextStarts,
  { started, commands }: Pick<SystemState, 'started' | 'commands'>,
): ProcessSetup {
  const { name, definition, nodes, unpackedVersion: version } = parts;
  const { versions, folder = '.' } = definition;
  const processes = Object.entries(localProcesses(definition));
  const roleOf = ({ node }: ProcessStart): SystemDefinition => declaredRoleOf(parts, node).definition;
  const amongAll = (start: ProcessStart): LocalNode => inRole(localNode(start, nodes), parts);
  const nodeOf = (start: ProcessStart): LocalNode => amongMembers(amongAll(start), membersOf(start.node));
  const called = caller(name, secrets);
  const inCommands = ({ node }: ProcessStart): Settings => ({ ...chosenOf(node), ...secretMarks(secrets) });
  const inShell = (script: string, start: ProcessStart): Command => {
    const { environment } = roleOf(start);
    const variables = called('environment', () =>
      environment?.({ ...chosenOf(start.node), ...declaredSecrets(secrets) }, nodeOf(start)),
    );
    return { file: '/bin/sh', args: ['-c', script], env: { ...secretVariables(secrets), ...variables } };
  };
  return {
    ...(versions !== undefined && version !== undefined && { version: { version, ...versions } }),
    hasNamedProcesses: processes.length > 0,
    reachesOutside: definition.reachesOutside === true,
    portNames: Object.keys(definition.ports ?? {}),
    files: (start) =>
      called(
        'files',
        () => roleOf(start).localFiles?.(nodeOf(start), { ...chosenOf(start.node), ...declaredSecrets(secrets) }) ?? {},
      ),
    command: (start) => {
      const { isFirst, as = 'restart', mayEndFile = '' } = start;
      const at = nodeOf(start);
      const { process } = roleOf(start);
      started.set(start.node, amongAll(start));
      const launches = called('processes', () =>
        processes.map(([helper, commandOf]) =>
          localLaunchScript(helper, withSecretVariables(commandOf(at, inCommands(start)), secrets), mayEndFile),
        ),
      );
      const main = called('process', () =>
        withSecretVariables(process?.(at, inCommands(start), isFirst && as !== 'join' ? 'first' : as) ?? '', secrets),
      );
      commands.set(start.node, main.replace(inFolder(folder, ''), ''));
      return inShell(launches.join('') + main, start);
    },
    once: (start) => {
      const { once } = roleOf(start);
      if (once === undefined) return null;
      const script = called('once', () => withSecretVariables(once(nodeOf(start), inCommands(start)), secrets));
      return { ...inShell(inFolder(folder, script), start), folder };
    },
  };
}

/** Calls a function of the definition. If it throws, throws a UsageError with the function's name. */
function caller(name: string, secrets: Secrets): <T>(key: string, call: () => T) => T {
  return (key, call) => {
    try {
      return call();
    } catch (error) {
      if (error instanceof UsageError) throw new UsageError(hiddenSecrets(error.message, secrets));
      throw new UsageError(
        `${name}: "${key}" failed: ${hiddenSecrets(textOf(error), secrets)}. Correct it in the definition.`,
      );
    }
  };
}
