import { expect, test } from 'vitest';
import { asValue } from './value.ts';
import { WaitingHomes } from './waiting-homes.ts';

test('a home waits for every instance until its command is chosen, and then only for those below', () => {
  const homes = new WaitingHomes();
  homes.onProposal(1, asValue('x'));
  homes.onProposal(2, asValue('y'));
  expect(homes.waitingFor(7)).toBe(0b110);
  homes.onChosen(6, asValue('y'));
  expect([5, 7].map((instance) => homes.waitingFor(instance))).toEqual([0b110, 0b010]);
});
