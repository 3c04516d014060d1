import { expect, test } from 'vitest';
import type { Fault } from '#interfaces';
import { OverlappingFaults } from './overlapping-faults.ts';
import { SimClock, SimInjector } from './testing/sim-cluster.ts';

const { signal } = new AbortController();
const kill: Fault = { kind: 'kill', nodes: ['n1'] };
const cut: Fault = { kind: 'partition', variant: 'test', grudge: { n1: ['n2'] } };

function overlapping(injector: SimInjector, clock = new SimClock()): OverlappingFaults {
  return new OverlappingFaults(
    { kind: 'overlap', faults: [kill, cut] },
    { inject: (fault) => injector.inject(fault, signal), clock, gapMs: 100 },
  );
}

test('overlapping faults start one at a time and end one at a time, links first', async () => {
  const clock = new SimClock();
  const injector = new SimInjector();
  const overlap = overlapping(injector, clock);
  await overlap.begin(signal);
  expect([injector.begun, clock.wallMs()]).toEqual([[kill, cut], 100]);
  const left: (readonly Fault[])[] = [];
  injector.onHeal = () => left.push([...injector.inForce]);
  await overlap.heal(signal);
  expect([left, clock.wallMs()]).toEqual([[[kill, cut], [kill]], 200]);
});

test('overlapping faults are in force if all of them are, and healed if none remains', async () => {
  const injector = new SimInjector();
  const overlap = overlapping(injector);
  await overlap.begin(signal);
  expect(await overlap.probe(signal)).toMatchObject({ effective: true, healed: false });
  injector.inForce.delete(kill);
  expect(await overlap.probe(signal)).toMatchObject({ effective: false, healed: false });
  injector.inForce.delete(cut);
  expect(await overlap.probe(signal)).toMatchObject({ effective: false, healed: true });
});
