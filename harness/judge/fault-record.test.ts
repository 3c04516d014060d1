import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { Clock, Fault, FaultInjector } from '#interfaces';
import { FaultActions } from '#nemesis';
import { addedFaults, faultRecord } from './fault-record.ts';
import { faultWindows } from './fault-windows.ts';

const { signal } = new AbortController();
const pause: Fault = { kind: 'pause', nodes: ['n2'] };
const kill: Fault = { kind: 'kill', nodes: ['n1'] };

/** Each injection and each heal takes 10 ns. */
function recording(overrides: Partial<FaultInjector> = {}) {
  const ops: Op[] = [];
  let timeNs = 0;
  const pass = async (): Promise<void> => void (timeNs += 10);
  const probe = async () => ({ effective: true, healed: false, evidence: '' });
  const inject: FaultInjector['inject'] = (fault) => pass().then(() => ({ fault, probe, heal: pass }));
  const record = (line: Omit<Op, 'index' | 'timeNs'>): Op => {
    ops.push({ ...line, index: ops.length, timeNs });
    return { ...line, index: ops.length - 1, timeNs };
  };
  const cluster = { clock: {} as Clock, faults: { inject, healAll: pass, ...overrides } };
  return { ops, pass, actions: new FaultActions({ cluster, recorder: { record }, signal }) };
}

test('an added fault is in the record from before its first signal until after its last, and is no window', async () => {
  const { ops, pass, actions } = recording();
  actions.record('kill', { phase: 'inject', window: 0, fault: kill, target: null });
  await actions.heal(0, await actions.inject(0, kill));
  const active = await actions.add('recovery', pause);
  await pass();
  await active.heal(signal);
  await actions.healAndAudit();
  expect(faultRecord(ops)).toMatchObject([
    { purpose: 'step', number: 1, fault: kill },
    { purpose: 'recovery', fault: pause, text: 'pause n2', injectedNs: 20, startNs: 30, endNs: 50 },
  ]);
  expect(faultWindows(ops)).toHaveLength(1);
  expect(actions.hasProved('pause')).toBe(false);
});

test('overlapping faults keep their own ends, and one without a heal ends when all are healed', async () => {
  const { ops, pass, actions } = recording();
  await actions.add('scene', kill);
  await (await actions.add('scene', pause)).heal(signal);
  await actions.healAndAudit();
  await pass();
  actions.record('rely', { phase: 'unrelied', nodes: [], reason: '' });
  expect(addedFaults(ops).map(({ kind, endNs }) => `${kind} ${endNs}`)).toEqual(['kill 40', 'pause 30']);
});

test('a failed injection is recorded, because a part of it may have arrived', async () => {
  const { ops, actions } = recording({ inject: () => Promise.reject(new Error('the engine is gone')) });
  await expect(actions.add('recovery', pause)).rejects.toThrow('the engine is gone');
  expect(addedFaults(ops)).toMatchObject([{ fault: pause, error: 'the engine is gone' }]);
});

test('a restart by the final heal is recorded', async () => {
  const { ops, pass, actions } = recording({ healAll: async (_signal, noted) => noted?.(kill, pass) });
  await actions.healAndAudit();
  expect(addedFaults(ops)).toMatchObject([{ purpose: 'renewal', fault: kill, injectedNs: 0, endNs: 10 }]);
});
