import { expect, test } from 'vitest';
import type { ContainerMount } from '#simulator';
import { withNestedFolders } from './nested-folders.ts';

test('the readers of an inner and of an outer host folder see the disk of its writer', () => {
  const sources = { outer: '/absent', site: '/absent/site', inner: '/absent/site/pages' };
  const disk: ContainerMount = { kind: 'disk', name: '0', source: 'site', target: '/out' };
  const read = (source: string): ContainerMount => ({
    kind: 'volume',
    name: source,
    source,
    target: `/${source}`,
    isReadOnly: true,
  });
  const services = [
    { name: 'writer', mounts: [disk] },
    { name: 'reader', mounts: [read('inner'), read('outer')] },
  ];
  const shared = { ...disk, node: 'writer', isReadOnly: true };
  expect(withNestedFolders(services, sources).map(({ mounts }) => mounts)).toEqual([
    [disk],
    [{ ...shared, target: '/inner', part: 'pages' }, read('outer'), { ...shared, target: '/outer/site' }],
  ]);
});
