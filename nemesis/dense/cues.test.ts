import { expect, onTestFinished, test, vi } from 'vitest';
import { SystemClock } from '#foundation';
import type { NodeEvent, NodeEvents } from '#interfaces';
import { equalNodes } from '../roles.ts';
import { Cues } from './cues.ts';

const answerMs = 2;

test('a leader that has just answered is not asked again', async () => {
  const { cues, cluster, timed } = watched();
  expect(await timed(cues.leader(false))).toEqual(['n1', answerMs]);
  cluster.asked.length = 0;
  await vi.advanceTimersByTimeAsync(1);
  expect(await timed(cues.leader(false))).toEqual(['n1', 0]);
  expect(cluster.asked).toEqual([]);
});

test.each(['n1', 'n3'])('later, a round trip finds the leader, also while %s is paused', async (paused) => {
  const { cues, cluster, timed } = watched();
  await timed(cues.leader(false));
  await vi.advanceTimersByTimeAsync(500);
  Object.assign(cluster, { paused, leaders: ['n1', 'n2'] });
  const [leader, tookMs] = await timed(cues.leader(false));
  expect(leader).toBe('n2');
  expect(tookMs).toBeLessThan(10);
});

test('after the line of a leader, syncs cause no questions, and the next line finds the successor', async () => {
  const { cues, cluster, timed, emit } = watched();
  emit({ kind: 'leader-line', node: 'n1' });
  await vi.advanceTimersByTimeAsync(100);
  const changed = cues.waitFor({ on: 'leader-change', nth: 1, withinMs: 1000, afterMs: 0 }, true);
  emit({ kind: 'sync', node: 'n3' });
  await vi.advanceTimersByTimeAsync(300);
  cluster.leaders.push('n2');
  emit({ kind: 'leader-line', node: 'n2' });
  expect(await timed(changed)).toMatchObject([{ node: 'n2' }, answerMs]);
  expect(cluster.asked).toEqual(['n1', 'n2']);
});

test('a line that no leader has written does not replace the other signs', async () => {
  const { cues, cluster, timed, emit } = watched();
  await timed(cues.leader(false));
  emit({ kind: 'leader-line', node: 'n3' });
  await vi.advanceTimersByTimeAsync(100);
  const changed = cues.waitFor({ on: 'leader-change', nth: 1, withinMs: 1000, afterMs: 0 }, true);
  await vi.advanceTimersByTimeAsync(100);
  cluster.leaders.push('n2');
  emit({ kind: 'sync', node: 'n2' });
  expect(await timed(changed)).toMatchObject([{ node: 'n2' }, answerMs]);
});

test('without `leaderLog`, the first election shows which line announces a leader, and the next one costs one question', async () => {
  const { cues, cluster, timed, emit } = watched();
  await timed(cues.leader(false));
  const elect = async (node: string): Promise<unknown> => {
    cluster.asked.length = 0;
    const changed = cues.waitFor({ on: 'leader-change', nth: 1, withinMs: 1000, afterMs: 0 }, true);
    for (const line of ['INFO asking for votes', 'INFO got a vote', 'INFO asking for votes', 'INFO got a vote']) {
      emit({ kind: 'log-line', node, line });
      await vi.advanceTimersByTimeAsync(10);
    }
    cluster.leaders.push(node);
    emit({ kind: 'log-line', node, line: 'INFO leading in term 7' });
    return [(await timed(changed))[0].node, cluster.asked.length];
  };
  expect([await elect('n2'), await elect('n3')]).toEqual([
    ['n2', 3],
    ['n3', 1],
  ]);
});

test('in a run that is compared with another build, log lines cause no questions', async () => {
  const { cues, cluster, timed, emit } = watched(true);
  await timed(cues.leader(false));
  cluster.asked.length = 0;
  const changed = cues.waitFor({ on: 'leader-change', nth: 1, withinMs: 1000, afterMs: 0 }, true);
  emit({ kind: 'log-line', node: 'n3', line: 'INFO asking for votes' });
  await vi.advanceTimersByTimeAsync(10);
  cluster.leaders.push('n2');
  emit({ kind: 'sync', node: 'n2' });
  expect([(await timed(changed))[0].node, cluster.asked]).toEqual(['n2', ['n2']]);
});

test('a line that our own question causes does not cause questions without end', async () => {
  const { cues, cluster, timed, emit } = watched();
  await timed(cues.leader(false));
  const { status } = cluster;
  const echo = (node: string): void => emit({ kind: 'log-line', node, line: 'serving a status request' });
  cluster.status = (node, timeoutMs) =>
    cluster.clock
      .sleep(1)
      .then(() => echo(node))
      .then(() => status(node, timeoutMs));
  cluster.asked.length = 0;
  const changed = cues.waitFor({ on: 'leader-change', nth: 1, withinMs: 500, afterMs: 0 }, true);
  echo('n2');
  await timed(changed);
  expect(cluster.asked).toEqual(['n2', 'n2']);
});

/** Three nodes in fake time. At first n1 leads. */
function watched(ignoresLog = false) {
  vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'clearTimeout', 'Date', 'hrtime'] });
  onTestFinished(() => void vi.useRealTimers());
  const clock = new SystemClock();
  const listeners = new Set<(event: NodeEvent) => unknown>();
  const listen: NodeEvents = (kinds, take) => {
    const listener = (event: NodeEvent): unknown => kinds.includes(event.kind) && take(event);
    listeners.add(listener);
    return { [Symbol.dispose]: () => void listeners.delete(listener) };
  };
  const asked: string[] = [];
  const cluster = {
    ...equalNodes(['n1', 'n2', 'n3']),
    leaders: ['n1'],
    paused: '',
    asked,
    clock,
    listen,
    status: async (node: string, timeoutMs: number) => {
      asked.push(node);
      await clock.sleep(node === cluster.paused ? timeoutMs : answerMs);
      return node === cluster.paused ? null : { node, leads: cluster.leaders.includes(node), alarms: [] };
    },
  };
  const timed = async <T>(work: Promise<T>): Promise<readonly [T, number]> => {
    const startMs = Date.now();
    let endMs: number | null = null;
    void work.then(() => (endMs = Date.now()));
    await vi.advanceTimersByTimeAsync(0);
    for (let ms = 0; ms < 5000; ms++) if (endMs === null) await vi.advanceTimersByTimeAsync(1);
    return [await work, Date.now() - startMs];
  };
  const cues = new Cues({
    ignoresLog,
    cluster,
    writes: listen,
    intervalMs: 1000,
    signal: new AbortController().signal,
  });
  return { cues, cluster, timed, emit: (event: NodeEvent) => listeners.forEach((listener) => listener(event)) };
}
