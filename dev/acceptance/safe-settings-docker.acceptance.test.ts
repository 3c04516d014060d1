import { isShort, test } from './testing/acceptance-test.ts';
import { expectSurvival, safeSettings } from './testing/expect-survival.ts';

test('in Docker, five safe settings are valid with clock skew added, and the first also with read-index and lease reads', async ({
  shell,
}) => {
  const disturbance = { environment: 'docker', kinds: ['partition', 'kill', 'pause', 'clock'] };
  const otherReads = safeSettings
    .slice(0, 1)
    .flatMap((setting) =>
      ['index', 'lease'].map((how) => ({ ...setting, options: `${setting.options} --reads ${how}` })),
    );
  for (const setting of isShort ? otherReads : [...safeSettings, ...otherReads])
    await expectSurvival(shell, setting, disturbance);
});
