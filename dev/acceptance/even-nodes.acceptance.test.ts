import { expect } from 'vitest';
import type { CheckReport } from '#quorums/report';
import { isShort, observe, test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson, expectResults, runRegister } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';

/** Pairs of an even cluster size and the odd one below it, with the same classic quorum size and number of clients. */
const pairs = [
  { even: { nodes: 4, phase1: 3, classic: 2, clients: 12 }, odd: { nodes: 3, phase1: 2, classic: 2, clients: 12 } },
  { even: { nodes: 6, phase1: 4, classic: 3, clients: 30 }, odd: { nodes: 5, phase1: 3, classic: 3, clients: 30 } },
];

type Sizes = (typeof pairs)[number]['even'];

const linkDelayMs = 5;
const differenceMax = 0.05;

test('an even-sized cluster is as fast as one with a node fewer and survives one more crash', async ({ shell }) => {
  for (const { even, odd } of isShort ? pairs.slice(0, 1) : pairs) {
    const survived = await crashesSurvived(shell, even);
    expect.soft(survived, `${even.nodes} nodes`).toBe(even.nodes / 2);
    expect.soft(await crashesSurvived(shell, odd), `${odd.nodes} nodes`).toBe(even.nodes / 2 - 1);
    await expectSameLatency(shell, { even, odd, environment: 'sim', turns: 1 });
    await expectSameLatency(shell, { even, odd, environment: 'process', turns: isShort ? 3 : 7 });
  }
});

/** The number of crashes that the classic path survives. */
async function crashesSurvived(shell: Shell, { nodes, phase1, classic }: Sizes): Promise<number | null | undefined> {
  const checked = await ballotproof(shell, ['quorum', 'check', `${nodes}/${phase1}/${classic}`, '--json']);
  return expectJson<CheckReport>(checked).price?.paths.classic?.crashesSurvived;
}

type Contest = Readonly<{ even: Sizes; odd: Sizes; environment: string; turns: number }>;

/** Alternates between the two clusters, so that other load on the machine affects both equally. */
async function expectSameLatency(shell: Shell, { even, odd, environment, turns }: Contest): Promise<void> {
  const latencies: Record<'even' | 'odd', number[]> = { even: [], odd: [] };
  for (let turn = 1; turn <= turns; turn += 1) {
    for (const which of turn % 2 === 0 ? (['even', 'odd'] as const) : (['odd', 'even'] as const)) {
      const sizes = which === 'even' ? even : odd;
      latencies[which].push(await medianLatencyMs(shell, sizes, environment, turn));
    }
  }
  const evenMs = median(latencies.even);
  const oddMs = median(latencies.odd);
  observe(`${environment}: ${even.nodes} nodes ${evenMs.toFixed(2)} ms, ${odd.nodes} nodes ${oddMs.toFixed(2)} ms`);
  expect.soft(Math.abs(evenMs / oddMs - 1), 'difference of the median latencies').toBeLessThanOrEqual(differenceMax);
}

/** The median latency over all nodes. Most of them do not lead, so their operations take four message delays. */
async function medianLatencyMs(shell: Shell, sizes: Sizes, environment: string, seed: number): Promise<number> {
  const { nodes, phase1, classic, clients } = sizes;
  const setting = `--protocol flexible --nodes ${nodes} --phase1 ${phase1} --classic ${classic}`;
  // At this rate no operation waits for a processor. With two cores, six nodes are busier than five.
  const load = `--rate 25 --concurrency ${clients} --resend 0 --time-limit 12 --seed ${seed}`;
  const options = `${setting} --link-delay ${linkDelayMs} --nemesis none ${load}`;
  const { summary, sentence } = expectResults(await runRegister(shell, options, environment));
  if (summary.latency === null) throw new Error(`no latency was measured: ${sentence}`);
  return summary.latency.p50Ms;
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  return sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;
}
