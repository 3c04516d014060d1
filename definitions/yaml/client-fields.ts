import type { SystemDefinition } from '../definition.ts';
import { hasSpeaks } from '../speaks/speaks-field.ts';
import { portCheck } from './awaited-ports.ts';
import { proxyHoldMs } from './connected.ts';
import { httpClient } from './http-client.ts';
import type { YamlSource } from './node-fields.ts';
import { eventuallyField, operationsField } from './operations-field.ts';
import { probeFields } from './probe-fields.ts';
import { programClient, programOpener } from './program-client.ts';
import { registerClient } from './register-client.ts';

type ClientFields = Partial<SystemDefinition> & Pick<SystemDefinition, 'ready' | 'workloads'>;

/** All that talks to the nodes of a definition file: its workloads, its probes and its check. @throws UsageError */
export function clientFields(source: YamlSource): ClientFields {
  const { keys } = source;
  const clients = { http: httpClient(source), program: programOpener(source) };
  const { http, program } = clients;
  const hasBundled =
    ((keys.operations ?? keys.marks) === undefined && !hasSpeaks(keys)) ||
    (keys.register ?? keys.log ?? keys.leases ?? keys.workloads) !== undefined;
  const bundled = hasBundled
    ? program === null
      ? registerClient(source, http)
      : programClient(source, program)
    : null;
  const own = operationsField(source, clients);
  const probes = probeFields(source, clients);
  const ready = probes.ready ?? bundled?.ready;
  const listens = portCheck(source);
  return {
    ...bundled,
    ...own,
    ...probes,
    ...eventuallyField(source),
    ...(((program === null && !hasSpeaks(keys)) || keys.fail !== undefined) && { failStatuses: keys.fail ?? [] }),
    workloads: { ...own?.workloads, ...bundled?.workloads },
    routes: http.cluster.routes,
    ready: (at, s) => {
      http.cluster.routes.nodes.add(at);
      if (ready !== undefined) return ready(at, s);
      return listens(at, proxyHoldMs).then(() => 'listening');
    },
  };
}
