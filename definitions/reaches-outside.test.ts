import { expect, test } from 'vitest';
import type { ContainerSetup } from '#interfaces';
import type { SystemDefinition } from './definition.ts';
import { withFirstBuild } from './nodes/first-build.ts';
import { brokenRules } from './schema/key-rules.ts';
import { withChecksOf } from './with-checks-of.ts';

test.each<[object, boolean]>([
  [{ image: 'kv' }, true],
  [{ compose: 'c.yaml' }, true],
  [{ roles: { api: { dockerfile: '.' } } }, true],
  [{ containers: 'app=kv' }, false],
  [{ process: 'kv' }, false],
])('the key is accepted only if a run starts the containers: %j', (keys, isAccepted) => {
  const problems = brokenRules({ ...keys, reachesOutside: false });
  expect(problems.every(({ path }) => path[0] !== 'reachesOutside')).toBe(isAccepted);
});

test.each([
  [true, true, true],
  [true, undefined, false],
  [undefined, true, false],
])('an earlier build with %s and a tested one with %s are open: %s', (earlier, tested, isOpen) => {
  const definitionOf = (reachesOutside?: boolean): SystemDefinition => ({
    ready: async () => true,
    workloads: {},
    ...(reachesOutside !== undefined && { reachesOutside }),
  });
  expect(withChecksOf(definitionOf(earlier), definitionOf(tested), {}).reachesOutside ?? false).toBe(isOpen);
  const setupsOf = (reachesOutside?: boolean) => ({
    container: { image: { byNode: {} }, reachesOutside } as ContainerSetup,
  });
  const { container } = withFirstBuild({ first: setupsOf(earlier), own: setupsOf(tested) }, new Set());
  expect(container?.reachesOutside).toBe(isOpen);
});
