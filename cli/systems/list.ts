import { type SystemDefinition } from '#definitions';
import { screenTable, UsageError } from '#foundation';
import { knownSystems } from '#systems';

/** Prints the bundled systems. */
export async function listSystems(): Promise<number> {
  const rows = await Promise.all(
    Object.entries(knownSystems).map(async ([name, load]) => [name, await describe(load)]),
  );
  const own = 'Your own: "ballotproof systems new" reads your Compose file, or writes an example.';
  process.stdout.write(`${screenTable(rows).flat().join('\n')}\n\n${own}\n`);
  return 0;
}

async function describe(load: () => Promise<SystemDefinition>): Promise<string> {
  try {
    const { nodes, roles, workloads, versions, settings = {} } = await load();
    const chosen = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
    if (versions !== undefined && settings['version'] === undefined) chosen.push('version=');
    const count = nodes === 1 ? '1 node' : `${nodes} nodes`;
    const ofRoles = Object.entries(roles ?? {}).map(([name, role]) => `${role.count ?? 1} ${name}`);
    return [
      roles === undefined ? count : `roles: ${ofRoles.join(', ')}`,
      Object.keys(workloads).join(', '),
      ...(chosen.length > 0 ? [`settings: ${chosen.join(', ')}`] : []),
    ].join('; ');
  } catch (error) {
    if (error instanceof UsageError) return error.message; // its driver is not installed
    throw error;
  }
}
