import { describe, expect, test } from 'vitest';
import { paxosRules } from '../protocol/rules.ts';
import { uncoordinatedRules } from '../protocol/uncoordinated-rules.ts';
import { bugs } from './bugs.ts';
import { mutants } from './index.ts';

describe('the bugs', () => {
  test('are numbered from 1 without a gap', () => {
    expect(bugs.map(({ number }) => number)).toEqual(Array.from({ length: bugs.length }, (_, index) => index + 1));
  });

  test('have a mutant if the node can have them, and none otherwise', () => {
    const mutated = new Set([...mutants.values()].map(({ number }) => number));
    const inNode = bugs.filter(({ notInTheNode }) => notInTheNode === undefined);
    expect([...mutated]).toEqual(inNode.map(({ number }) => number));
  });
});

test('the correct rules are decisions and quantities, with no flag that switches misbehaviour on', () => {
  const flags = Object.entries(paxosRules).filter(([, rule]) => typeof rule !== 'function' && typeof rule !== 'number');
  expect(flags).toEqual([]);
});

test.each([...mutants.values()].map((mutant) => [mutant.name, mutant] as const))(
  '%s replaces one to three rules of the protocol, or of a variant, and keeps the others',
  (_name, { rules }) => {
    const isVariant = rules.isShared === uncoordinatedRules.isShared;
    const correct = isVariant ? { ...paxosRules, ...uncoordinatedRules } : paxosRules;
    const broken = Object.entries(rules).filter(([rule, decision]) => Reflect.get(correct, rule) !== decision);
    expect(broken.length).toBeGreaterThan(0);
    expect(broken.length).toBeLessThanOrEqual(3);
    expect(Object.keys(rules).sort()).toEqual(Object.keys(paxosRules).sort());
  },
);
