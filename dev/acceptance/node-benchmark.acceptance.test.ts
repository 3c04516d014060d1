import { expect } from 'vitest';
import { isShort, observe, test } from './testing/acceptance-test.ts';
import { benchmark } from './testing/benchmark.ts';

const systems = ['classic', 'flexible', 'fast', 'fast-flexible'];
const etcdRatioAim = 2;

/** Machine speed does not affect the result. The test only prints whether the target was reached. */
test('the benchmark measures every protocol alongside the disk and etcd', async ({ shell }) => {
  const printed = await benchmark(shell, 'node', ...(isShort ? ['--seconds', '0.5', '--warm-up', '0.3'] : []));
  const rows = printed.split('\n').map((line) => line.trim().split(/ {2,}/));
  expect.soft(rows.map(([name]) => name)).toContain('raw append and sync');
  for (const system of systems) {
    const measured = rows.filter(([name]) => name === system).map(([, nodes, , clients]) => `${nodes}/${clients}`);
    const wanted = ['3/1', '3/64', '3/500', '5/1', '5/64', '5/500'];
    expect.soft(measured, `${system}: nodes/clients`).toEqual(expect.arrayContaining(wanted));
  }
  const isEtcdMissing = printed.includes('etcd: not installed');
  expect.soft(rows.filter(([name]) => name === 'etcd')).toHaveLength(isEtcdMissing ? 0 : 3);
  const ratio = rows.find(([name, nodes, , clients]) => name === 'classic' && nodes === '3' && clients === '500')?.[8];
  const aim = Number(ratio) >= etcdRatioAim ? 'reached' : 'not reached';
  observe(`classic, 3 nodes, 500 clients: ${ratio ?? '?'} times etcd; the aim of ${etcdRatioAim} is ${aim}`);
});
