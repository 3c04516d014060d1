import { describe, expect, test } from 'vitest';
import type { Fault, FaultInjector, QuorumFault } from '#interfaces';
import { StagedFault } from './staged-fault.ts';
import { SimClock, SimInjector } from './testing/sim-cluster.ts';

const { signal } = new AbortController();
const clock = new SimClock();
const cut: Fault = { kind: 'partition', variant: 'test', grudge: { n1: ['n2'] } };
const sleep: Fault = { kind: 'pause', nodes: ['n3'] };
const otherCut: Fault = { kind: 'partition', variant: 'test', grudge: { n2: ['n3'] } };
const first = { name: 'cut', faults: [cut], forMs: 10 };
const second = { name: 'cut and asleep', faults: [cut, sleep], forMs: 10 };
const third = { name: 'another cut', faults: [otherCut], forMs: null };
const fault: QuorumFault = { kind: 'quorum', variant: 'test', stages: [first, second, third] };

function stagedOn(injector: FaultInjector): StagedFault {
  return new StagedFault({ inject: (one) => injector.inject(one, signal), clock });
}

describe('a staged fault', () => {
  test('keeps faults that the next stage shares, and ends the others', async () => {
    const injector = new SimInjector();
    const staged = stagedOn(injector);
    const inForce: (readonly Fault[])[] = [];
    for (const stage of fault.stages) {
      await staged.enter(stage, signal);
      inForce.push([...injector.inForce]);
    }
    expect(inForce).toEqual([[cut], [cut, sleep], [otherCut]]);
    expect(injector.begun).toEqual([cut, sleep, otherCut]);
    await staged.heal(signal);
    expect(injector.inForce.size).toBe(0);
  });

  test('goes on while a node that woke is not ready, and reports in the end that it never was', async () => {
    const readiness = Promise.withResolvers<void>();
    const injector = new SimInjector();
    const faults: FaultInjector = {
      inject: async (one) => ({
        ...(await injector.inject(one, signal)),
        ...(one === sleep && { heal: () => readiness.promise }),
      }),
      healAll: () => injector.healAll(signal),
    };
    const staged = stagedOn(faults);
    await staged.enter(second, signal);
    await staged.enter({ ...third, readyWithinMs: 0 }, signal);
    expect(injector.inForce.has(cut)).toBe(false);
    readiness.reject(new Error('n3 is not ready'));
    await expect(staged.heal(signal)).rejects.toThrow('n3 is not ready');
  });

  test('begins new faults before it ends old ones', async () => {
    const injector = new SimInjector();
    const staged = stagedOn(injector);
    await staged.enter(first, signal);
    injector.onHeal = () => expect(injector.inForce).toContain(otherCut);
    await staged.enter(third, signal);
    expect([...injector.inForce]).toEqual([otherCut]);
    expect.assertions(2);
  });

  test('is in force if every fault of the stage is, and healed if nothing of any stage is left', async () => {
    const injector = new SimInjector();
    const staged = stagedOn(injector);
    await staged.enter(second, signal);
    expect(await staged.probe(signal)).toMatchObject({ effective: true, healed: false });
    injector.inForce.delete(sleep);
    expect(await staged.probe(signal)).toMatchObject({ effective: false, healed: false });
    await injector.healAll(signal);
    expect(await staged.probe(signal)).toMatchObject({ effective: false, healed: true });
  });

  test('is not in force when the injector ignores it', async () => {
    const staged = stagedOn(new SimInjector('ignores-inject'));
    for (const stage of fault.stages) {
      await staged.enter(stage, signal);
      expect(await staged.probe(signal)).toMatchObject({ effective: false });
    }
  });

  test('is not healed while a part of an earlier stage is in force', async () => {
    const injector = new SimInjector('ignores-heal');
    const staged = stagedOn(injector);
    await staged.enter(first, signal);
    await staged.enter(third, signal);
    await staged.heal(signal);
    injector.inForce.delete(otherCut);
    expect(await staged.probe(signal)).toMatchObject({ effective: false, healed: false });
  });
});
