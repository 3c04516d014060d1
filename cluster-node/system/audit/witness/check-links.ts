import type { WindowFault } from '#interfaces';
import type { InjectedFault } from './injected-faults.ts';
import type { TimedLife } from './run-times.ts';
import { slotMs } from './seen-traffic.ts';

/** With fewer messages, chance could explain why none or many of them were affected. */
const messagesMin = 300;
/** Bad links affect at least one message in twenty; good simulated links affect one in two hundred. */
const sufferingMin = 0.01;
const sufferingAfterwardsMax = 0.2;
/** A message sent on a bad link arrives within this time. */
const lateMs = 1_000;

/** Checks that messages were affected on the links recorded as bad, and not after the heal. Only the simulator records this. */
export function checkLinks(
  faults: readonly InjectedFault[],
  lives: readonly TimedLife[],
  endMs: number,
): readonly string[] {
  return faults.flatMap(({ window, fault, fromMs, toMs, healedMs, isHealed }, place) => {
    const links = badLinks(fault);
    if (links.length === 0) return [];
    const during = share(links, lives, { fromMs, toMs });
    const after = share(links, lives, { fromMs: healedMs + lateMs, toMs: faults[place + 1]?.injectedMs ?? endMs });
    // a slow link is fast enough for a few small messages
    const isIdle = fault.kind === 'link' && fault.variant !== 'slow' && during !== null && during < sufferingMin;
    const isLasting = isHealed && after !== null && after > sufferingAfterwardsMax;
    return [
      ...(isIdle
        ? [`window ${window} (link) is recorded as active, but the messages on its links were not affected`]
        : []),
      ...(isLasting ? [`window ${window} is recorded as healed, but messages on its links were still affected`] : []),
    ];
  });
}

type Link = Readonly<{ from: string; to: string }>;

function badLinks(fault: WindowFault): readonly Link[] {
  if (fault.kind === 'overlap') return fault.faults.flatMap(badLinks);
  if (fault.kind !== 'link') return [];
  return Object.entries(fault.links).flatMap(([to, senders]) => senders.map((from) => ({ from, to })));
}

/** The share of the messages on `links` that were affected; null if there were too few, or it is unknown. */
function share(
  links: readonly Link[],
  lives: readonly TimedLife[],
  { fromMs, toMs }: Readonly<{ fromMs: number; toMs: number }>,
): number | null {
  let messages = 0;
  let suffered = 0;
  for (const { from, to } of links) {
    for (const { life } of lives.filter(({ node }) => node === to)) {
      for (const [slot, count, bad] of life.links?.get(from) ?? []) {
        if (slot * slotMs < fromMs || (slot + 1) * slotMs > toMs) continue;
        messages += count;
        suffered += bad;
      }
    }
  }
  return messages < messagesMin ? null : suffered / messages;
}
