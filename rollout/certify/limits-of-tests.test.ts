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
  mixings: [],
  whyNoChange: null,
  whyNoScenes: null,
  hasRealNodes: false,
};
const edges = { what: 'edges', faults: ['quorum:crash', 'quorum:bridge', 'power@all'], windows: 3, windowSeconds: 1 };
const impossible = '(these quorums or this machine do not allow that)';

test.each<readonly [string, Partial<Coverage>, string]>([
  ['no change', { whyNoChange: 'no data', hasClaims: false }, 'the change itself (no data)'],
  [
    'a part of a test that cannot run',
    { possible: new Map([[edges, ['quorum:crash']]]) },
    `quorum:bridge ${impossible}`,
  ],
  ['a test that cannot run', { possible: new Map([[edges, []]]) }, `edges ${impossible}`],
  [
    'nodes that play no message schedules',
    { evidence: { tests: [], paths: [] }, whyNoScenes: 'no simulator' },
    'drawn message schedules (no simulator)',
  ],
  [
    'a change on real nodes',
    { runs: { ...whole.runs, isSimulated: true }, hasRealNodes: true },
    'the other tests on real nodes (they ran in the simulator)',
  ],
  [
    'a stated rule for picks without mixed message schedules',
    {
      mixings: [{ names: { from: 'old', to: 'new' }, ofStep: '', pick: 'stated', test: null, whyNot: 'no simulator' }],
    },
    'message schedules on mixed nodes, the stated rule for picking a value across the change (no simulator)',
  ],
])('the first limit after %s', (_what, own, first) => {
  const { missing } = accountOf({ wanted: limitsOfTests({ ...whole, ...own }) });
  expect(limitPhrases(untestedOf(missing))[0]).toBe(first);
});
