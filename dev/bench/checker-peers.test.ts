import { expect, test } from 'vitest';
import { checkHistory, readTable } from '#checker';
import { cellName } from './checker-cell.ts';
import { answerIn, type CommandRun, usageIn } from './checker-command.ts';
import { parseCheckerBenchOptions } from './checker-options.ts';
import { compareWithPeers } from './checker-peers.ts';
import { missedGoals } from './peer-goal.ts';
import { fixedCells, peerGrid } from './peer-grid.ts';

/** Compares on the invalid history. Ballotproof's verdict is real; the costs and the peer are made up. */
async function compared(peer: CommandRun): Promise<Readonly<{ agree: boolean; rows: string[]; order: string }>> {
  const lines: string[] = [];
  let order = '';
  const options = parseCheckerBenchOptions([
    '--peer',
    'other',
    '--only',
    '1 key unique C=10 1k 0% stale',
    '--repetitions',
    '2',
  ]);
  const { agree } = await compareWithPeers(
    options,
    '',
    (line) => lines.push(line.replaceAll(/ +/g, ' ').trim()),
    async (command, history) => {
      order += command === 'other' ? 'p' : 'b';
      if (command === 'other') return peer;
      const { kind } = checkHistory((await readTable(history)).table);
      return { verdict: kind, wallMs: 200, cpuMs: 250, peakBytes: 2 ** 26 };
    },
  );
  return { agree, rows: lines.slice(-5), order };
}

const costs = { wallMs: 600, cpuMs: 1_000, peakBytes: 2 ** 25 };

test('the commands take turns after a warm-up, and the peer is divided by Ballotproof', async () => {
  expect(await compared({ verdict: 'invalid', ...costs })).toEqual({
    agree: true,
    order: 'bbpbbpbbp',
    rows: [
      '1 key unique C=10 1k 0% stale command invalid 0.20 s 0.25 s 64 MB',
      'library invalid 0.20 s 0.25 s 64 MB 1.00 1.00',
      'peer 1 invalid 0.60 s 1.00 s 32 MB 4.00 0.50 memory',
      'The goal is met on 0 of 1 histories.',
      'No verdict contradicts another.',
    ],
  });
});

test('a peer that accepts the invalid history is noticed', async () => {
  const { agree, rows } = await compared({ verdict: 'valid', ...costs });
  expect([agree, rows.at(-2)]).toEqual([false, 'The verdicts differ for 1 key unique C=10 1k 0% stale.']);
});

test('a peer that was stopped has no ratios', async () => {
  const { rows } = await compared({ verdict: 'unknown', wallMs: 60_000, cpuMs: Number.NaN, peakBytes: Number.NaN });
  expect(rows[2]).toBe('peer 1 unknown 60.00 s - -');
});

test.each([
  [400, 700, 100, []],
  [400, 701, 100, ['time']],
  [600, 200, 50, []],
  [600, 201, 51, ['time', 'memory']],
])('beside a peer with %i ms and 100 bytes, %i ms and %i bytes miss %j', (peerMs, cpuMs, peakBytes, missed) => {
  const peer = { verdict: 'valid', wallMs: 0, cpuMs: peerMs, peakBytes: 100 } as const;
  expect(missedGoals({ ...peer, cpuMs, peakBytes }, peer, 60_000)).toEqual(missed);
  expect(missedGoals({ ...peer, verdict: 'unknown' }, peer, 60_000)).toEqual(['verdict']);
});

test('each seed draws other shapes', () => {
  const [one, other] = [1, 2].map((seed) => peerGrid(seed, '').slice(fixedCells.length).map(cellName));
  expect(one?.filter((name) => other?.includes(name))).toEqual([]);
});

test('the verdict is the first word of the output', () => {
  const outputs = ['valid\n', 'INVALID as register', 'Unknown', 'validating', 'panic: valid', ''];
  expect(outputs.map(answerIn)).toEqual(['valid', 'invalid', 'unknown', null, null, null]);
});

test('the usage is read after a line about the exit status', () => {
  const text = 'Command exited with non-zero status 1\n1.50 0.25 2048\n';
  expect(usageIn(text)).toEqual({ cpuMs: 1_750, peakBytes: 2 ** 21 });
});
