import { expect, test } from 'vitest';
import { accountOf, limitPhrases, noEvidence, untestedOf } from '#harness/judge';
import { ruleSetting } from '../rules/testing/played-scene.ts';
import { scenesTest } from './fault-tests.ts';
import { limitsOfTests } from './limits-of-tests.ts';
import { sizes } from './testing/sizes.ts';

type Coverage = Parameters<typeof limitsOfTests>[0];

const whole: Coverage = {
  candidate: sizes('5/4/2'),
  can: new Set(['persistence', 'known-quorums']),
  hasClaims: true,
  setting: ruleSetting('5/4/2', true),
  runs: { isSimulated: false, rows: { today: [], candidate: [] } },
  evidence: { tests: [{ test: scenesTest, runs: [] }], paths: [] },
  summed: { promised: [], others: [], evidence: noEvidence },
  ruleCounts: [],
  possible: new Map(),
  whyNot: { change: null, scenes: null },
};
const edges = { what: 'edges', faults: ['quorum:crash', 'quorum:bridge', 'power@all'], windows: 3, windowSeconds: 1 };
const impossible = '(these quorums or this machine do not allow that)';

test.each<readonly [string, Partial<Coverage>, string]>([
  ['whole tests', {}, 'answer times (they were computed, not measured)'],
  ['no change', { whyNot: { change: 'no data', scenes: null }, hasClaims: false }, 'the change itself (no data)'],
  [
    'a part of a test that cannot run',
    { possible: new Map([[edges, ['quorum:crash']]]) },
    `quorum:bridge ${impossible}`,
  ],
  ['a test that cannot run', { possible: new Map([[edges, []]]) }, `edges ${impossible}`],
  [
    'scenes that were begun beside real nodes in vain',
    { evidence: { tests: [], paths: [] } },
    'drawn scenes (no run of them got a verdict in the simulator)',
  ],
  [
    'a stated rule for picks without mixed scenes',
    { mixing: { names: { from: 'old', to: 'new' }, pick: 'stated', test: null, whyNot: 'no simulator' } },
    'scenes on mixed nodes, the stated rule for picking a value across the change (no simulator)',
  ],
])('the first limit after %s', (_what, own, first) => {
  const { missing } = accountOf({ wanted: limitsOfTests({ ...whole, ...own }) });
  expect(limitPhrases(untestedOf(missing))[0]).toBe(first);
});
