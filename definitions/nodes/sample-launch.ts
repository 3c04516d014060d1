import { orElse } from '#foundation';
import type { NodeForm } from '#harness/plan';
import type { LocalNode } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import { localProcesses } from './named-processes.ts';

/** The data directory of the process in `sampleLaunch`. */
export const sampleData = '/data-directory-of-the-node';
/** The address of the node in `sampleLaunch`. */
export const sampleAddress = '127.0.0.77';

/** All that a definition gives a node at a restart, as one text. Empty if a function fails, which the start of the nodes reports. */
export function sampleLaunch(definition: SystemDefinition, form: NodeForm, settings: Settings): string {
  const { process, command, files, localFiles, processes = {}, environment } = definition;
  const at = sampleNode(definition);
  const { port: _port, peers: _peers, data: _data, ...node } = at;
  try {
    if (form === 'program')
      return JSON.stringify([
        process?.(at, settings, 'restart'),
        environment?.(settings, at),
        localFiles?.(at, settings),
        ...Object.values(localProcesses(definition)).map((commandOf) => commandOf(at, settings)),
      ]);
    const beside = [files, ...Object.values(processes)].map((textOf) => textOf?.(node, settings));
    return JSON.stringify([command?.(node, settings, 'restart'), environment?.(settings, node), beside]);
  } catch {
    return '';
  }
}

/** The command of `once`. Empty if there is none, or if its function fails. */
export function sampleOnce(definition: SystemDefinition, settings: Settings): string {
  return orElse(() => definition.once?.(sampleNode(definition), settings) ?? '', '');
}

function sampleNode(definition: SystemDefinition): LocalNode {
  const { ports: namedPorts = {} } = definition;
  const advertised = Object.fromEntries(Object.keys(namedPorts).map((name) => [name, { n1: '127.0.0.1:1' }]));
  const roles = Object.fromEntries(Object.keys(definition.roles ?? {}).map((name) => [name, ['n1']]));
  const node = { name: 'n1', index: 0, all: ['n1'], roles, address: sampleAddress, namedPorts, advertised };
  return { ...node, port: 1, peers: {}, data: sampleData };
}
