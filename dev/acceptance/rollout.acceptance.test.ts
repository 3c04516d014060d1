import { expect } from 'vitest';
import {
  type Patch,
  type PaxosExample,
  patchedExample,
  unreadableAfterStop,
} from '../../cli/quorum/testing/broken-examples.ts';
import { test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';
import type { ProgramResult, Shell } from './testing/shell.ts';

/** Runs `quorum certify` with these words on a patched copy of an example. */
function certifyExample(shell: Shell, example: PaxosExample, words: string, patch?: Patch): Promise<ProgramResult> {
  const store = shell.storeDirectory;
  const options = ['--system', patchedExample(example, store, patch), '--store', store];
  return ballotproof(shell, ['quorum', 'certify', ...words.split(' '), ...options]);
}

function certify(shell: Shell, today: string, patch?: Patch): Promise<ProgramResult> {
  return certifyExample(shell, 'flexible-paxos', `5/4/2 --today ${today} --environment process`, patch);
}

function fixed(assignment: string): Patch {
  return ['args = parser.parse_args()', `args = parser.parse_args()\n${assignment}`];
}

const safeChanges = [
  ['flexible-paxos', '5/4/2 --today 5/4/3'],
  ['fast-paxos', '5/3/3/4 --today 5/3/3'],
] as const;

for (const [example, change] of safeChanges) {
  for (const environment of ['process', 'sim']) {
    test(`${change} on ${example} in ${environment} has no objection within ten minutes`, async ({ shell }) => {
      const startMs = performance.now();
      const { status, stdout } = await certifyExample(shell, example, `${change} --environment ${environment}`);
      expect([status, stdout]).toEqual([0, expect.stringMatching(/^NO OBJECTION FOUND: .*\n.*\nThe votes show [1-9]/)]);
      expect(performance.now() - startMs).toBeLessThan(600_000);
    });
  }
}

for (const change of ['3/2/2', '5/2/4 --today 5/3/4', '5/4/2 --today 5/4/3']) {
  test(`${change} without a leader has no objection, and needs both phases`, async ({ shell }) => {
    const { status, stdout } = await certifyExample(shell, 'cas-paxos', `${change} --environment sim`);
    expect([status, stdout]).toEqual([0, expect.stringMatching(/^NO OBJECTION FOUND: .*\nEach operation needs both/s)]);
  });
}

test('the dense hunt convicts nodes that do not start after a clean stop', async ({ shell }) => {
  const words = '5/4/2 --environment sim --seed 1';
  const { status, stdout } = await certifyExample(shell, 'flexible-paxos', words, unreadableAfterStop);
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^DO NOT: a test failed \(dense faults\)/)]);
});

test('a rolling restart between quorums that need not intersect is ruled out', async ({ shell }) => {
  const { status, stdout } = await certify(shell, '5/3/3');
  expect([status, stdout]).toEqual([1, expect.stringContaining('pass through 5/4/3')]);
});

const withoutEvidence: readonly (readonly [string, Patch, RegExp])[] = [
  // A majority of promises would be too few, and their claims would convict them.
  ['always want a majority of votes', fixed('args.classic = 3'), /do not behave like these quorums/],
  ['always use the new quorums', fixed('args.phase1, args.classic = 4, 2'), /did not convict the unsafe 5\/3\/2/],
  ['ignore only --classic', fixed('args.classic = 2'), /did not convict the unsafe 5\/4\/1/],
  [
    'never change their leader',
    ['if now > self.election_at:', 'if now > self.election_at and args.node == "n1":'],
    /no leader change was ever seen/,
  ],
];

for (const [what, patch, reason] of withoutEvidence) {
  test(`nodes that ${what} give not enough evidence`, async ({ shell }) => {
    const { status, stdout } = await certify(shell, '5/4/2', patch);
    expect([status, stdout]).toEqual([2, expect.stringMatching(reason)]);
  });
}

const brokenRules: readonly (readonly [string, Patch])[] = [
  ['use smaller quorums', fixed('args.phase1, args.classic = 2, 1')],
  ['ignore the votes in phase 1', ['latest.get(instance, {"do": "nothing"})', '{"do": "nothing"}']],
  [
    'vote against their promise',
    [
      'if not self.admits(sender, round):\n            return\n        if self.votes',
      'self.admits(sender, round)\n        if self.votes',
    ],
  ],
  [
    'keep their votes only in memory',
    [
      'self.persist(round=round, instance=instance, value=value)',
      'self.remember(dict(round=round, instance=instance, value=value))',
    ],
  ],
];

for (const [what, patch] of brokenRules) {
  test(`nodes that ${what} are convicted`, async ({ shell }) => {
    const { status, stdout } = await certify(shell, '5/4/2', patch);
    expect([status, stdout]).toEqual([1, expect.stringMatching(/^DO NOT: /)]);
  });
}
