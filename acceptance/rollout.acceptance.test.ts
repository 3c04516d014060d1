import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';
import { type ProgramResult, projectDirectory, type Shell } from './testing/shell.ts';

const examples = join(projectDirectory, 'examples', 'systems');

/** A text of the example's server.py, and its replacement. */
type Patch = readonly [text: string, replacement: string];

/** Certifies 5/4/2 on a patched copy of the example. */
function certify(shell: Shell, today: string, patch?: Patch): Promise<ProgramResult> {
  const copy = join(shell.storeDirectory, 'example');
  for (const name of ['flexible-paxos', 'flexible-paxos.yaml'])
    cpSync(join(examples, name), join(copy, name), { recursive: true });
  if (patch !== undefined) {
    const server = join(copy, 'flexible-paxos', 'server.py');
    const source = readFileSync(server, 'utf8');
    expect(source).toContain(patch[0]);
    writeFileSync(server, source.replace(...patch));
  }
  const options = [
    '--system',
    join(copy, 'flexible-paxos.yaml'),
    '--environment',
    'process',
    '--store',
    shell.storeDirectory,
  ];
  return ballotproof(shell, ['quorum', 'certify', '5/4/2', '--today', today, ...options]);
}

function fixed(assignment: string): Patch {
  return ['args = parser.parse_args()', `args = parser.parse_args()\n${assignment}`];
}

test('a safe change has no objection within ten minutes', async ({ shell }) => {
  const startMs = performance.now();
  const { status, stdout } = await certify(shell, '5/4/3');
  expect([status, stdout]).toEqual([0, expect.stringMatching(/^NO OBJECTION FOUND: .*5\/3\/2 .*5\/4\/1/)]);
  expect(performance.now() - startMs).toBeLessThan(600_000);
});

test('a rolling restart between quorums that need not intersect is ruled out', async ({ shell }) => {
  const { status, stdout } = await certify(shell, '5/3/3');
  expect([status, stdout]).toEqual([1, expect.stringContaining('pass through 5/4/3')]);
});

const withoutEvidence: readonly (readonly [string, Patch, RegExp])[] = [
  ['always use majorities', fixed('args.phase1, args.classic = 3, 3'), /do not behave like these quorums/],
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
