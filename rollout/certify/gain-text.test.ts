import { expect, test } from 'vitest';
import { comparedLatency, type TimedSetting } from '../measure/compared-latency.ts';
import { gainSentences } from './gain-text.ts';

const about = { delaysFrom: 'delays.json', today: 'old', candidate: 'new', change: null, trials: [] };
const nodes = ['n1', 'n2', 'n3'];

/** The writes at each node take its time, give or take `spreadMs`. The table names n1 as the leader. */
function timed(timesMs: readonly number[], { leader = 'n1', spreadMs = 0.1 } = {}): TimedSetting {
  const clients = timesMs.map((ms, place) => ({ node: `n${place + 1}`, writesMs: [ms - spreadMs, ms, ms + spreadMs] }));
  return { leader, leaders: ['n1'], clients };
}

test.each([
  [timed([61, 61, 61]), timed([12, 12, 60]), 'With your delays, a write takes 12 ms in place of 61.'],
  [timed([4, 4, 4]), timed([9, 9, 9]), 'A loss. With your delays, a write takes 9.0 ms in place of 4.0.'],
  [timed([61, 61, 61]), timed([59, 59, 59]), expect.stringMatching(/^None was seen\. .* within the noise\.$/)],
  [timed([61, 61, 61], { spreadMs: 30 }), timed([40, 40, 40]), expect.stringContaining('within the noise')],
  [
    timed([61, 61, 20]),
    timed([12, 12, 60]),
    expect.stringMatching(/12 ms in place of 61\. Writes at n3 get slower\.$/),
  ],
  [timed([10, 30, 90]), timed([5, 15]), 'With your delays, a write takes 10 ms in place of 20.'],
  [
    timed([61, 61, 61], { leader: 'n3' }),
    timed([12, 12, 12]),
    expect.stringMatching(/^Unknown\. .*no fair comparison\..* n1 with the new quorums, and n3 with today's\.$/),
  ],
  [
    timed([61, 61, 61], { leader: 'n3' }),
    timed([12, 12, 12], { leader: 'n3' }),
    expect.stringMatching(/^With your delays, .* The leader was n3, and could not be moved to yours\.$/),
  ],
])('the gain is told as it was measured, case %#', (today, candidate, text) => {
  const compared = comparedLatency({ today, candidate }, nodes, (one, other) => one === other);
  expect(gainSentences({ ...about, gain: compared && { ...compared, runs: [] } }).join(' ')).toEqual(text);
});

test('a single slow write at each node hides no gain', () => {
  const [today, candidate] = [30, 20].map((ms) => ({
    ...timed([]),
    clients: nodes.map((node) => ({ node, writesMs: [ms, ms, 500, ms, ms, ms] })),
  }));
  expect(today && candidate && comparedLatency({ today, candidate }, nodes, () => true)?.outcome).toBe('faster');
});

test('a tested change without delays names the option that it lacks', () => {
  const trials = [{ what: '', command: '', verdict: 'valid', sentence: '' } as const];
  const lacking = { ...about, trials, delaysFrom: null, gain: null };
  expect(gainSentences(lacking)).toEqual([expect.stringContaining('--latency')]);
  expect(gainSentences({ ...lacking, today: 'new' })).toEqual([]);
});
