import { seededRng, UsageError } from '#foundation';
import type { RunContext, System } from '#interfaces';
import { BadLinks } from '#nemesis';
import type { LinkQuality } from './bad-connection.ts';
import { MessageGate } from './message-gate.ts';
import type { LinkSteering } from './steered-link.ts';

/** The steering of a run with a schedule of messages; null: messages pass by themselves. @throws UsageError */
export function linkSteering({ name, steering: support }: System, { steered }: RunContext): LinkSteering | null {
  if (steered !== true) return null;
  if (support === undefined) throw new UsageError(`message schedules cannot be played on ${name}.`);
  return { gate: new MessageGate(), support };
}

/** The link quality for a run with link faults; null for other runs. @throws UsageError */
export function linkQuality(
  { name, steering: support }: System,
  { hasBadLinks, seed }: RunContext,
): LinkQuality | null {
  if (hasBadLinks !== true) return null;
  if (support === undefined) throw new UsageError(`link faults for ${name} need containers; use --environment docker.`);
  return { links: new BadLinks(seededRng(seed).fork('links')), support };
}
