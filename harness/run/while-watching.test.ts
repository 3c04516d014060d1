import { expect, test } from 'vitest';
import { whileWatching } from './while-watching.ts';

const never = new AbortController().signal;

function watcher(): Readonly<{ run(signal: AbortSignal): Promise<void>; hasEnded(): boolean }> {
  let isOver = false;
  return {
    run: async (signal) => {
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
      isOver = true;
    },
    hasEnded: () => isOver,
  };
}

test('watchers stop when the work finishes, and its result is returned', async () => {
  const watchers = [watcher(), watcher()];
  expect(await whileWatching(watchers, never, async () => 'done')).toBe('done');
  expect(watchers.every((one) => one.hasEnded())).toBe(true);
});

test('watchers stop when the work fails', async () => {
  const one = watcher();
  const work = (): Promise<never> => Promise.reject(new Error('broken'));
  await expect(whileWatching([one], never, work)).rejects.toThrow('broken');
  expect(one.hasEnded()).toBe(true);
});
