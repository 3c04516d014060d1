import { isShort, test } from './testing/acceptance-test.ts';
import { expectSurvival, safeSettings } from './testing/expect-survival.ts';

test('five safe settings are valid under partitions, kills and pauses', async ({ shell }) => {
  const disturbance = { environment: 'process', kinds: ['partition', 'kill', 'pause'] };
  for (const setting of isShort ? safeSettings.slice(0, 2) : safeSettings) {
    await expectSurvival(shell, setting, disturbance);
  }
});
