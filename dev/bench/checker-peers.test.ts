import { expect, test } from 'vitest';
import { checkHistory, readTable } from '#checker';
import { answerIn, type CommandRun, usageIn } from './checker-command.ts';
import { parseCheckerBenchOptions } from './checker-options.ts';
import { compareWithPeers } from './checker-peers.ts';

/** Compares on the invalid history. Ballotproof's verdict is real; the costs and the peer are made up. */
async function compared(peer: CommandRun): Promise<Readonly<{ agree: boolean; rows: string[]; order: string }>> {
  const lines: string[] = [];
  let order = '';
  const options = parseCheckerBenchOptions(['--peer', 'other', '--only', 'stale', '--repetitions', '2']);
  const agree = await compareWithPeers(
    options,
    (line) => lines.push(line.replaceAll(/ +/g, ' ').trim()),
    async (command, history) => {
      order += command === 'other' ? 'p' : 'b';
      if (command === 'other') return peer;
      const { kind } = checkHistory((await readTable(history)).table);
      return { verdict: kind, wallMs: 200, cpuMs: 250, peakBytes: 2 ** 26 };
    },
  );
  return { agree, rows: lines.slice(-3), order };
}

const costs = { wallMs: 600, cpuMs: 1_000, peakBytes: 2 ** 25 };

test('the commands take turns after a warm-up, and the peer is divided by Ballotproof', async () => {
  expect(await compared({ verdict: 'invalid', ...costs })).toEqual({
    agree: true,
    order: 'bpbpbp',
    rows: [
      '1 key unique C=10 1k 0% stale Ballotproof invalid 0.20 s 0.25 s 64 MB',
      'peer 1 invalid 0.60 s 1.00 s 32 MB 3.00 4.00 0.50',
      'No verdict contradicts another.',
    ],
  });
});

test('a peer that accepts the invalid history is noticed', async () => {
  const { agree, rows } = await compared({ verdict: 'valid', ...costs });
  expect([agree, rows.at(-1)]).toEqual([false, 'The verdicts differ for 1 key unique C=10 1k 0% stale.']);
});

test('a peer that was stopped has no ratios', async () => {
  const { rows } = await compared({ verdict: 'unknown', wallMs: 60_000, cpuMs: Number.NaN, peakBytes: Number.NaN });
  expect(rows[1]).toBe('peer 1 unknown 60.00 s - -');
});

test('the verdict is the first word of the output', () => {
  const outputs = ['valid\n', 'INVALID as register', 'Unknown', 'validating', 'panic: valid', ''];
  expect(outputs.map(answerIn)).toEqual(['valid', 'invalid', 'unknown', null, null, null]);
});

test('the usage is read after a line about the exit status', () => {
  const text = 'Command exited with non-zero status 1\n1.50 0.25 2048\n';
  expect(usageIn(text)).toEqual({ cpuMs: 1_750, peakBytes: 2 ** 21 });
});
