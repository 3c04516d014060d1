import { expect, test } from 'vitest';
import { SystemClock } from '#foundation';
import { standaloneClock } from '../../../../cluster-node/simulator/environment/virtual-clock.ts';
import { type ClockedNode, ClockFault } from './clock-fault.ts';

test('a jump counts as healed after a drift has moved the wall clock', async () => {
  const clock = new SystemClock();
  let [offsetMs, driftedMs] = [0, 0];
  const node: ClockedNode = {
    node: 'n1',
    isOverheard: true,
    turnClock: (setting) => void (offsetMs = setting.kind === 'offset' ? setting.offsetMs : offsetMs),
    readClocks: async () => ({
      atNs: clock.nowNs(),
      wallMs: offsetMs + driftedMs,
      monotonicMs: driftedMs,
      boundMs: 0,
      leaseReads: null,
      ...(offsetMs !== 0 && { reader: 'kv' }),
    }),
  };
  const skews = { n1: { kind: 'jump', offsetMs: -400 } } as const;
  const fault = new ClockFault({ fault: { kind: 'clock', variant: 'back', skews }, nodes: [node], clock });
  const { signal } = new AbortController();
  await fault.begin();
  expect(await fault.probe(signal)).toMatchObject({ effective: true, healed: false });
  await fault.heal();
  driftedMs = -400;
  expect(await fault.probe(signal)).toMatchObject({ effective: false, healed: true });
  offsetMs = -400; // the heal has not reached the node
  driftedMs = 0;
  expect(await fault.probe(signal)).toMatchObject({ healed: false });
});

test.each([
  [-5000, true],
  [-2000, false],
])('a strobe counts if a server has read only the time %i: %s', async (readMs, effective) => {
  const clock = standaloneClock();
  let hasBegun = false;
  const node: ClockedNode = {
    node: 'n1',
    isOverheard: true,
    turnClock: () => void (hasBegun = true),
    readClocks: async () => ({
      atNs: clock.nowNs(),
      wallMs: hasBegun ? readMs : 0,
      monotonicMs: 0,
      boundMs: 0,
      leaseReads: null,
      ...(hasBegun && { reader: 'kv' }),
    }),
  };
  const skews = { n1: { kind: 'strobe', offsetsMs: [-5000, 700], everyMs: 100 } } as const;
  const fault = new ClockFault({ fault: { kind: 'clock', variant: 'strobe', skews }, nodes: [node], clock });
  await fault.begin();
  const probe = await fault.probe(new AbortController().signal);
  await fault.heal();
  expect(probe.effective).toBe(effective);
});

test.each([
  { kind: 'jump', offsetMs: -5000 },
  { kind: 'strobe', offsetsMs: [-5000, 700], everyMs: 100 },
] as const)('a time that a server has read in an earlier fault does not prove a $kind', async (skew) => {
  const clock = standaloneClock();
  const earlier = { atNs: clock.nowNs() - 1e9, wallMs: -5000, reader: 'kv' };
  let hasBegun = false;
  const node: ClockedNode = {
    node: 'n1',
    isOverheard: true,
    turnClock: () => void (hasBegun = true),
    readClocks: async () => ({
      ...(hasBegun ? earlier : { atNs: clock.nowNs(), wallMs: 0 }),
      monotonicMs: 0,
      boundMs: 0,
      leaseReads: null,
    }),
  };
  const fault = new ClockFault({
    fault: { kind: 'clock', variant: 'strobe', skews: { n1: skew } },
    nodes: [node],
    clock,
  });
  await fault.begin();
  const probe = await fault.probe(new AbortController().signal);
  await fault.heal();
  expect(probe.isIdle).toBe(true);
});
