import { expect, test } from 'vitest';
import { supportedFaults } from './supported-faults.ts';

test('an environment supports all faults except those that it refuses or that need what it lacks', () => {
  const { faults, missing } = supportedFaults({
    lacks: { disks: 'no disks', clock: null },
    refuses: { pause: 'no pauses', 'starve:files': 'no files', kill: null },
  });
  expect(missing).toEqual({ pause: 'no pauses', power: 'no disks', disk: 'no disks', 'starve:files': 'no files' });
  expect(faults).toEqual(expect.arrayContaining(['kill', 'clock', 'starve']));
  expect(faults.filter((kind) => kind in missing)).toEqual([]);
  expect(supportedFaults({ lacks: { calls: 'no tracer' } }).missing['disk:torn']).toBe('no tracer');
});
