import type Docker from 'dockerode';
import type { ComposeFile } from './compose-file.ts';
import { serviceLabel } from './external-containers.ts';

/** Says which needed service is unhealthy, because Compose may name only the id of its container. Null: none of those with `labels` is. */
export async function unhealthyService(
  docker: Docker,
  { services }: ComposeFile,
  labels: Readonly<Record<string, string>>,
): Promise<string | null> {
  const label = Object.entries(labels).map(([name, value]) => `${name}=${value}`);
  for (const { Id, Labels } of await docker.listContainers({ filters: { label, health: ['unhealthy'] } })) {
    const name = Labels[serviceLabel] ?? '';
    if (!Object.values(services).some((one) => one.depends_on?.[name]?.condition === 'service_healthy')) continue;
    const failure = (await docker.getContainer(Id).inspect()).State.Health?.Log.findLast((one) => one.ExitCode !== 0);
    const last =
      failure === undefined ? '' : ` Its health check ended with status ${failure.ExitCode}: ${failure.Output}`;
    return `the service ${name}, on which another depends, is unhealthy. If it is only slow, raise "start_period" or "retries".${last}`;
  }
  return null;
}
