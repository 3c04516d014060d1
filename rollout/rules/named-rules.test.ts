import { expect, test } from 'vitest';
import type { NamedVerdict } from '#interfaces';
import { checkedClaim } from '../../definitions/claims/claim.ts';
import { claimedRun, type NodeClaims } from '../../definitions/claims/claimed-run.ts';
import { loggedVerdicts } from '../../definitions/claims/logged-verdicts.ts';
import { sizes } from '../certify/testing/sizes.ts';
import { namedRules } from './named-rules.ts';
import { playedScene, ruleSetting } from './testing/played-scene.ts';

const setting = '5/3/3/4';

/** From claims such as `12 vote 4 a`: the nodes, the event, its round, and its value or voters. Odd rounds are fast, and `-` is none. */
function verdictsOf(text: string): readonly NamedVerdict[] {
  const lines = text.split('; ').map((line) => line.split(' '));
  const nodes = ['1', '2', '3', '4', '5'].map(
    (digit): NodeClaims => ({
      node: `n${digit}`,
      mayLack: 'nothing',
      claims: [[digit, 'promise', '0'], ...lines]
        .filter(([owners]) => owners?.includes(digit))
        .map(([, event, round, value, voters], line) => {
          if (event === 'restart') return { event };
          const named = (event === 'election' ? value : voters)?.split('').map((voter) => `n${voter}`);
          const ofRound = round !== '-' && { round: Number(round), kind: Number(round) % 2 === 1 ? 'fast' : 'classic' };
          return checkedClaim(
            { event, ...ofRound, ...(event !== 'promise' && { instance: 1 }), value, voters: named },
            line,
          );
        }),
    }),
  );
  return loggedVerdicts(claimedRun(nodes, [sizes(setting)]), nodes);
}

/** A broken rule has an exclamation mark. */
function idsOf(claims: string, steps?: string, isReduced = true): string {
  const { quorums } = ruleSetting(setting);
  const scene = steps === undefined ? null : playedScene(steps);
  return namedRules({ verdicts: verdictsOf(claims), scene, isReduced, quorums, hasLeader: false })
    .map(({ id, isBroken }) => `${id}${isBroken ? '!' : ''}`)
    .join(' ');
}

test.each([
  ['123 vote 2 a; 1 choice - a', ''],
  ['1 promise 4; 1 vote 2 a', 'keep-promise!'],
  ['1 promise 4; 1 restart; 1 vote 2 a', 'keep-promise! promise-survives-kill promise-survives-power'],
  ['1 restart; 1 promise 4; 1 vote 2 a', 'keep-promise!'],
  ['12 promise 4; 1 restart; 12 vote 2 a', 'keep-promise!'],
  ['1 promise 4; 1 restart; 1 promise 2', 'promise-survives-kill promise-survives-power'],
  ['1 vote 4 a; 1 vote 2 b', 'vote-is-promise!'],
  ['1 vote 1 a; 1 vote 1 b', 'one-fast-vote!'],
  ['1 vote 2 a; 1 vote 2 b', 'unique-rounds round-survives-kill round-survives-power'],
  ['1 election 2 12', 'phase1-quorum!'],
  ['123 vote 2 a; 1 choice 2 a 12', 'classic-quorum!'],
  ['123 vote 1 a; 1 choice - a', 'fast-quorum!'],
  ['123 vote 1 a; 1 vote 2 a; 1 choice - a', 'classic-quorum fast-quorum apply-chosen'],
  ['123 vote 2 a; 345 vote 4 b; 1 choice - a; 5 choice - b', 'adopt-value report-votes'],
  ['5 vote 2 b; 123 vote 4 a; 345 vote 6 b', 'highest-round report-votes'],
  ['1234 vote 1 a; 5 vote 1 b; 345 vote 2 b', 'fast-pick report-votes'],
  ['3 promise 4; 123 vote 2 a; 345 vote 4 b', 'keep-promise!'],
])('the claims "%s" name "%s"', (claims, ids) => {
  expect(idsOf(claims)).toBe(ids);
});

test('a power failure gives a suspect only if the reduced scene needs it, and a mere situation gives none', () => {
  const scene = 'write 1 ok 23+ 23+; power 3; read 5 ok 43+ 43+';
  expect([true, false].map((isReduced) => idsOf('1 vote 2 a', scene, isReduced))).toEqual(['vote-survives-power', '']);
});

test.each([
  ['write 1 ok 23+ 23+; power 3; read 5 ok 43+ 43+', 'vote-survives-power report-votes adopt-value'],
  ['write 1 ok 23+ 23+; power 3; read 5 ok 23+ 23+', ''],
  [
    'write 4 open 25+ /; write 1 ok 23+ 23+; power 3; read 5 ok 43+ 43+',
    'vote-survives-power report-votes adopt-value highest-round fast-pick',
  ],
])('without a reduction, a wrong answer in "%s" names "%s"', (steps, ids) => {
  const scene = { ...playedScene(steps), isViolated: true };
  const rules = namedRules({ ...ruleSetting(setting), verdicts: [], scene, isReduced: false });
  expect(rules.map(({ id }) => id).join(' ')).toBe(ids);
});

test('the scene decides between the suspects of the claims', () => {
  const ids = idsOf(
    '1 promise 4; 1 restart; 1 promise 2; 1 vote 2 a',
    'read 5 open 41+ /; power 1; write 2 ok 13+ 13+',
  );
  expect(ids).toMatch(/^keep-promise! promise-survives-power promise-survives-kill /);
});

test('different choices point to learners if lost lines may hide a quorum, and to fast rounds only if there are any', () => {
  const verdict = {
    kind: 'invalid',
    evidence: [],
    details: { violations: [{ breach: 'different-choices' }] },
  } as const;
  const run = { verdicts: [{ checker: 'counted votes', verdict }], scene: null, isReduced: false, hasLeader: false };
  expect(namedRules({ ...run, quorums: ruleSetting('5/3/3').quorums })).toMatchObject([
    { id: 'classic-quorum', isBroken: false },
    { id: 'apply-chosen', isBroken: false },
  ]);
});
