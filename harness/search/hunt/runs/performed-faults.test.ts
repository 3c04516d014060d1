import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import type { Fault } from '#interfaces';
import type { NemesisEvent } from '#nemesis';
import { performedFaults } from './performed-faults.ts';

const fault: Fault = { kind: 'kill', nodes: ['n2'] };

/** A run of one episode with two planned steps. `effects` says for each step that took place whether it took effect. */
function episodeAfter(episode: string, effects: readonly boolean[]) {
  const events = effects.flatMap((effective, window): readonly NemesisEvent[] => [
    { phase: 'inject', window, fault, target: 'minority' },
    { phase: 'probe', window, when: 'injected', fault, effective, evidence: '' },
    { phase: 'healing', window, fault },
    { phase: 'heal', window, fault },
  ]);
  const ops = events.map(
    (value, index): Op => ({ index, process: 'nemesis', type: 'info', f: 'kill', value, timeNs: index * 1e9 }),
  );
  const plan = { roles: [], schedule: { kind: 'dense', steps: [{ episode }, {}] } } as unknown as RunPlan;
  return performedFaults(ops, plan).episodes[0];
}

test.each([
  ['follower:kill', [true], true],
  ['follower:kill', [false], false],
  ['follower:kill:then-leader', [true, true], true],
  ['follower:kill:then-leader', [true], false],
  ['follower:kill:then-leader', [true, false], false],
  ['leader:kill:then-node', [true], false],
])('whether the case %s with the effects %j counts as tried: %s', (name, effects, isWhole) => {
  expect(episodeAfter(name, effects)).toMatchObject({ name, isWhole });
});
