import { describe, expect, test } from 'vitest';
import type { ControllerEvent } from '#simulator';
import { sysctls, twoLives } from './testing/container-life.ts';
import { programs, type Simulated, simulate } from './testing/simulate.ts';

function call(name: string): Promise<Simulated> {
  const network = { ownLoopback: true, sysctls };
  return simulate('container_life.py', {
    args: ['--call', name],
    sources: { image: '/', programs },
    networks: { n2: network, n3: network },
  });
}

function exitsOf({ events }: Simulated, node: string): readonly unknown[] {
  return (events as readonly ControllerEvent[]).flatMap((one) =>
    one.kind === 'exited' && one.node === node ? Object.values(one.exit) : [],
  );
}

describe('a simulated container', { tags: ['simulator', 'python3'] }, () => {
  test('has the ids, signals, leftovers and settings of one in Docker, and repeats', async () => {
    using run = await call('two_lives');
    expect(run.logs).toEqual(['', twoLives({ hasInit: false }), twoLives({ hasInit: true })]);
    expect([...exitsOf(run, 'n2'), ...exitsOf(run, 'n3')]).toEqual([3, 3, 3, 3]);
    using again = await call('two_lives');
    expect(again.end.hash).toBe(run.end.hash);
  });

  test('ends with its main process in every way, and then has its old ids again', async () => {
    using run = await call('ends');
    for (const node of ['n2', 'n3']) expect(exitsOf(run, node)).toEqual([127, 'SIGSEGV', 'SIGKILL', 4]);
    expect(run.logs[1]).toContain('\n1 7\nparent 0\n1 7\nparent 0\n');
    expect(run.logs[2]).toContain('\n7 8\nparent 0\n7 8\nparent 0\n');
    expect(run.end.needs).toEqual({ n1: [], n2: ['privilege', 'unknown-name', 'writable-image'], n3: [] });
    expect(run.end.outsideSignal).toBeUndefined();
  });
});
