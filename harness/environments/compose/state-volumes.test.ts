import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { stateVolumes } from './state-volumes.ts';

test('a volume holds the state of a node unless another running service writes to it, under whatever name', () => {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-volumes-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'real'));
  symlinkSync('real', join(folder, 'link'));
  symlinkSync('/dev/absent', join(folder, 'dangling'));
  const services = {
    db: {
      volumes: ['/own', 'made:/made', 'read:/read', 'both:/both', `${folder}/real:/linked`, `${folder}/dangling:/new`],
      depends_on: { job: { condition: 'service_completed_successfully' } },
    },
    job: { volumes: ['made:/data', '/own'] },
    sidecar: { volumes: ['read:/read:ro', 'both:/both', `${folder}/link:/linked`] },
  };
  expect(stateVolumes({ services }, 'db').map(({ target, isShared }) => [target, isShared])).toEqual([
    ['/own', false],
    ['/made', true],
    ['/read', true],
    ['/new', false],
  ]);
});
