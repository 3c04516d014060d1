import { expect, test } from 'vitest';
import type { Exit, UnexpectedExit } from '#interfaces';
import { SideCrashes } from './side-crashes.ts';

function watched() {
  const crashes: UnexpectedExit[] = [];
  const listeners: ((exit: Exit, isRestarted: boolean) => void)[] = [];
  const watch = new SideCrashes({ clock: { nowNs: () => 7 }, allowedExits: [3], onCrash: (one) => crashes.push(one) });
  watch.watch([{ name: 'worker', watchExits: (onExit) => listeners.push(onExit), logTail: async () => 'last words' }]);
  return { watch, crashes, exit: (exit: Exit, isRestarted = false) => listeners[0]?.(exit, isRestarted) };
}

test.each<[Exit, boolean, number]>([
  [{ signal: 'SIGSEGV' }, false, 1],
  [{ signal: 'SIGSEGV' }, true, 1],
  [{ code: 134 }, true, 1],
  [{ code: 1 }, false, 1],
  [{ code: 1 }, true, 0],
  [{ code: 0 }, false, 0],
  [{ code: 3 }, false, 0],
])('a side service that ends twice with %j (restarted: %s) has %d reports', async (end, isRestarted, count) => {
  const { watch, crashes, exit } = watched();
  exit(end, isRestarted);
  exit(end, isRestarted);
  await watch.end();
  expect(crashes).toMatchObject(Array(count).fill({ node: 'worker', atNs: 7, exit: end, logTail: 'last words' }));
});

test('the stop of the nodes at the end of a run may end a side service', async () => {
  const { watch, crashes, exit } = watched();
  await watch.end();
  exit({ code: 1 });
  await watch.end();
  expect(crashes).toEqual([]);
});
