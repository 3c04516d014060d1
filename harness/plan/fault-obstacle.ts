import type { Capability } from '#interfaces';
import { faultSource, kindOfWord } from '#nemesis';

/** What the simulator gives to each definition that it can run. */
const ofSimulator: readonly Capability[] = [
  'supervision',
  'bad-links',
  'half-open',
  'disks',
  'power',
  'calls',
  'clock',
  'clock-rate',
];
/** A fault that needs one of these makes sense only for a system that declares it. */
const declared: readonly Capability[] = ['members', 'upgrade', 'known-quorums', 'quorum-change', 'new-container'];

/**
 * Why a fault such as `power` or `clock:rate` cannot run with these capabilities, with advice that works for them. Null: it can run. Empty: it
 * does not apply to this system, which has not offered it.
 */
export function faultObstacle(
  entry: string,
  can: readonly Capability[],
  { isOffered = false }: Readonly<{ isOffered?: boolean }> = {},
): string | null {
  const [name = '', variant = ''] = entry.split(':');
  const kind = kindOfWord(name);
  if (kind === null) return null;
  const { needs, variantNeeds = {} } = faultSource(kind);
  const all = [
    ...needs,
    ...[variantNeeds[variant] ?? []].flat(),
    ...(needs.includes('disks') ? (['power'] as const) : []),
  ];
  const missing = all.filter((need) => !can.includes(need));
  if (missing.length === 0) return null;
  if (!isOffered && missing.some((need) => declared.includes(need))) return '';
  if (missing.includes('data')) return 'the definition names no folder with data';
  // Only definitions have cues, and the built-in node has a simulator of its own.
  const simulates = can.includes('simulation') && can.includes('cues') && !can.includes('supervision');
  return simulates && missing.every((need) => ofSimulator.includes(need))
    ? 'that needs --environment sim'
    : 'that cannot run in this set-up';
}
