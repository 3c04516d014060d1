import { expect, test } from 'vitest';
import type { ContainerSetup, ProcessSetup } from '#interfaces';
import type { SystemDefinition } from './definition.ts';
import { withFirstBuild } from './nodes/first-build.ts';
import { brokenRules } from './schema/key-rules.ts';
import { withChecksOf } from './with-checks-of.ts';

test.each([{ image: 'kv' }, { containers: 'app=kv' }, { process: 'kv' }])('the key is accepted with %j', (keys) => {
  expect(brokenRules({ ...keys, reachesOutside: true }).map(({ path }) => path[0])).not.toContain('reachesOutside');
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
  const localOf = (reachesOutside?: boolean) => ({ process: { reachesOutside } as ProcessSetup });
  const { process } = withFirstBuild({ first: localOf(earlier), own: localOf(tested) }, new Set());
  expect(process?.reachesOutside).toBe(isOpen);
});
