import { expect, test } from 'vitest';
import type { WindowFault } from '#interfaces';
import { faultPhrase } from './cause/fault-phrase.ts';
import { stepInstruction } from './step-instruction.ts';

const nodes = ['n1'];
const grudge = { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] };
const links = { n1: ['n2'] };

test.each<[WindowFault, string]>([
  [{ kind: 'kill', nodes }, 'Kill n1. Then start it again.'],
  [{ kind: 'kill', nodes: ['n1', 'n2'] }, 'Kill n1 and n2. Then start them again.'],
  [{ kind: 'kill', variant: 'vanish', nodes }, 'Kill n1 so that connections stay half-open. Then start it again.'],
  [{ kind: 'kill', variant: 'move', nodes }, 'Kill n1 with a restart at another address.'],
  [{ kind: 'power', nodes }, 'Cut the power of n1. Then start it again.'],
  [{ kind: 'stop', nodes }, 'Stop n1 cleanly. Then start it again.'],
  [{ kind: 'pause', nodes }, 'Pause n1.'],
  [{ kind: 'partition', variant: 'isolate', grudge }, 'Cut n1 off from the rest.'],
  [{ kind: 'connection', variant: 'reset', links }, 'Reset the connections from n2 to n1.'],
  [{ kind: 'connection', variant: 'lose', links }, 'Drop a message from n2 to n1, with its connection.'],
  [
    {
      kind: 'overlap',
      faults: [
        { kind: 'kill', nodes },
        { kind: 'pause', nodes: ['n2'] },
      ],
    },
    'Kill n1, and at the same time pause n2. Then start the stopped node again.',
  ],
])('the words of %j become an instruction', (fault, instruction) => {
  const phrase = faultPhrase(fault, (some) => some.join(' and '));
  expect(stepInstruction(phrase, { isLast: true })).toBe(instruction);
});

test('the moment of a step stays, and only the last step is followed by its restart at once', () => {
  const step = 'a clean stop of the leader, just after db answered the request "stop and go" of web';
  expect(stepInstruction(step, { isLast: false })).toBe(
    'Stop the leader cleanly, just after db answered the request "stop and go" of web. Start it again later.',
  );
});

test('a fault without a verb of its own is still an instruction', () => {
  expect(stepInstruction('bad links (slow)', { isLast: true })).toBe('Cause bad links (slow).');
});
