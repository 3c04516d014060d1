import { expect, test } from 'vitest';
import { watchedText } from './watched-outages.ts';

test('a certificate names the shortest watch of each environment', () => {
  const rows = [{}, { watchedMs: 183_000 }, { watchedMs: 180_400 }];
  const simulated = { where: 'in the simulator', rows, steps: [{ isBack: true, watchedMs: 1000 }] };
  expect(watchedText([simulated, { where: 'in containers', steps: [{ isBack: false, watchedMs: 1000 }] }])).toBe(
    'Too few nodes were watched for 180 s after crashes in the simulator, and for 1 s after a step in containers.',
  );
  expect(watchedText([{ where: 'in containers', splitMs: 75_000, rows: [{ watchedMs: 5000 }], steps: [] }])).toBe(
    'Too few nodes were watched for 75 s in a partition and 5 s after crashes in containers.',
  );
  expect(watchedText([{ where: 'in containers', steps: [] }])).toBe('');
});
