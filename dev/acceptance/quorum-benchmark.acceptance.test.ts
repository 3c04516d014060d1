import { expect } from 'vitest';
import { isShort, test } from './testing/acceptance-test.ts';
import { benchmark } from './testing/benchmark.ts';

const clusterSizes = [3, 5, 10];
const columns = ['sent', 'received', 'B sent', 'B received', 'cpu ms'];
const rows = ['all nodes', 'leader', 'home node', 'each other node'];

test('the benchmark prints messages, bytes and CPU time per decision and node, for classic and fast rounds', async ({
  shell,
}) => {
  const printed = await benchmark(shell, 'quorum', ...(isShort ? ['--seconds', '1', '--nodes', '3'] : []));
  for (const nodes of isShort ? clusterSizes.slice(0, 1) : clusterSizes) {
    for (const kind of ['classic', 'fast']) {
      const block = blockOf(printed, `${kind} rounds, ${nodes} nodes`);
      for (const word of [...columns, ...rows]) expect.soft(block).toContain(word);
    }
  }
  expect.soft(printed, "the leader's share").toMatch(/leader.*%/);
});

/** The lines from the one that begins with `title` to the next empty one. */
function blockOf(text: string, title: string): string {
  const from = text.indexOf(title);
  return from === -1 ? '' : (text.slice(from).split('\n\n')[0] ?? '');
}
