import { expect, test } from 'vitest';
import { definitionChange } from './definition-change.ts';

test.each([
  [{ hunt: { faults: ['power', 'error'] } }, { hunt: { faults: ['error'] } }, 'takes power out of hunt.faults'],
  [{}, { hunt: { without: ['kill'] } }, 'adds kill to hunt.without'],
  [{ promisesRecovery: true }, { promisesRecovery: false }, 'turns promisesRecovery off'],
  [{ register: { read: 'a', cas: 'b' } }, { register: { read: 'a' } }, 'takes register.cas out of the definition'],
  [{ alarms: [/secret/] }, { alarms: [/other/] }, 'takes entries out of alarms'],
])('from %j to %j, the change %s', (old, now, phrase) => {
  expect(definitionChange(old, now)).toEqual({ weakened: [phrase], keys: [] });
});

test('more faults, fewer excuses and another start do not weaken a definition', () => {
  const old = { hunt: { without: ['kill'] }, process: () => 'old', environment: { A: '1' } };
  expect(definitionChange(old, { hunt: { faults: ['power'] }, process: () => 'new' })).toEqual({
    weakened: [],
    keys: ['hunt.without', 'hunt.faults', 'process', 'environment'],
  });
});
