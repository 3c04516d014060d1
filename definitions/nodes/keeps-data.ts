import { type NodeForm } from '#harness/plan';
import type { LocalNode } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';

const data = '/data-directory-of-the-node';

/**
 * Whether a node finds its state again after a kill: its definition lists `data` for containers, or gives a process its data directory.
 * Otherwise a kill is a loss of data, which no quorum setting has to survive.
 */
export function keepsData(definition: SystemDefinition, form: NodeForm, settings: Settings): boolean {
  if (form === 'image') return (definition.data ?? []).length > 0;
  const namedPorts = definition.ports ?? {};
  const advertised = Object.fromEntries(Object.keys(namedPorts).map((name) => [name, { n1: '127.0.0.1:1' }]));
  const place = { address: '127.0.0.1', port: 1, peers: {}, namedPorts, advertised };
  const at: LocalNode = { name: 'n1', index: 0, all: ['n1'], data, ...place };
  try {
    const launch = [definition.process?.(at, settings, 'restart'), definition.environment?.(settings, at)];
    return JSON.stringify(launch).includes(data);
  } catch {
    return false; // the start of the nodes reports a function that fails
  }
}
