import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  definition,
  folder,
  owned,
  start,
  startRun,
  store,
  untilOpsAre,
  useComposeRuns,
} from '../../cli/testing/compose-runs.ts';

describe('the nodes of a Compose file', { tags: ['docker', 'compose'] }, () => {
  useComposeRuns();

  test('that never become ready are reported in one line, and leave nothing behind', async () => {
    const file = join(store, 'idle.yaml');
    const lines = [`compose: ${join(folder, 'docker-compose.yml')}`, 'services: [idle]', 'port: 80', 'startSeconds: 2'];
    const register = /^register:[^]*/m.exec(readFileSync(definition, 'utf8'))?.[0];
    writeFileSync(file, [...lines, register].join('\n'));
    const { status, stderr } = await startRun('--system', file, '--nemesis', 'none').ended;
    expect([status, stderr.trim().split('\n').at(-1)]).toEqual([
      254,
      expect.stringMatching(/^idle: idle was not ready within 2 s .* at the stage "port"/),
    ]);
    expect(await owned()).toEqual([]);
  });

  test('leave nothing behind after an interrupt', async () => {
    const { child, ended } = startRun('--system', definition);
    await untilOpsAre(50);
    child.kill('SIGINT');
    expect((await ended).status).toBe(2);
    expect(await owned()).toEqual([]);
  });

  test('leave nothing behind after "clean" if the controller was killed', async () => {
    const { child, ended } = startRun('--system', definition);
    await untilOpsAre(50);
    child.kill('SIGKILL');
    await ended;
    // Four services, three filters, a network with its name server and its guard, a volume and the copy of a folder.
    expect(await owned()).toHaveLength(12);
    const cleaned = await start('clean').ended;
    // Any other run on this machine may remove them first, so only the result counts.
    expect([cleaned.status, await owned()], cleaned.stdout).toEqual([0, []]);
  });
});
