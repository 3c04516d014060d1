import type { FoundNode } from '#harness/cluster';
import type { Settings } from '../definition.ts';
import type { DeclaredRole } from '../roles/declared-roles.ts';
import { sampleAddress, sampleLaunch } from './sample-launch.ts';

/** Why the containers of a role cannot get another address, as a clause; null: they can. `found`: the role's nodes in a Compose file. */
export function fixedAddress(
  { own, definition, servesClients }: DeclaredRole,
  settings: Settings,
  found: readonly FoundNode[],
): string | null {
  const fixed = found.find(({ hasFixedAddress }) => hasFixedAddress === true);
  if (fixed !== undefined) return `the Compose file gives ${fixed.node} "ipv4_address" or "network_mode"`;
  const steps = [...(own.steps ?? []), ...((servesClients && definition.firstSteps?.steps) || [])];
  // A node may pass the address that it is given on to its peers.
  const isTold =
    steps.some(({ namesAddress }) => namesAddress === true) ||
    (definition.compose === undefined && sampleLaunch(definition, 'image', settings).includes(sampleAddress));
  return isTold ? 'the definition gives it {address}; use {node}' : null;
}
