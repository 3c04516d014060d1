import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { engineOrThrow } from '../harness/environments/docker/engine.ts';
import { baseImage } from '../harness/environments/docker/system-image.ts';

// The same faults have to give the same verdicts in the simulator and on the real kernel. news.py describes the bugs.

type Row = readonly [bug: string, nemesis: string, verdict: RegExp];

const bin = join(import.meta.dirname, '../bin/ballotproof.mjs');
const valid = /^VALID/;
const stuck = /^INVALID: no ask succeeded/;
const onePort: Row = ['hasty', 'partition@api<>hub:7001', /^INVALID: api raised an alarm/];
const vanishing: Row = ['deaf', 'kill:vanish@hub', stuck];
const moving: readonly Row[] = [
  ['cached', 'kill:move@hub', stuck],
  ['none', 'kill:move@hub,kill:move@api:all,kill:move@hub:all,kill:vanish@hub,partition@hub:7001>api', valid],
];

describe('programs', { tags: ['python3'] }, () => {
  test.each<Row>([
    vanishing,
    onePort,
    ['deaf', 'kill@hub', valid],
    ['hasty', 'partition@api<>hub', valid],
    ['none', 'kill:vanish@hub,kill:vanish@api,partition@api<>hub:news', valid],
  ])('simulated, %s with %s', { tags: ['simulator'] }, (...row) => expectVerdict('programs', 'sim', row));

  test.each<Row>([onePort, ['none', 'partition@api>hub:news', valid]])('as processes, %s with %s', (...row) =>
    expectVerdict('programs', 'process', row),
  );

  test.concurrent.each([vanishing])('in Docker, %s with %s', { tags: ['docker'] }, (...row) =>
    expectVerdict('programs', 'docker', row),
  );
});

describe('a Compose file', { tags: ['docker', 'compose'] }, () => {
  test.each(moving)('simulated, %s with %s', { tags: ['simulator'] }, (...row) =>
    expectVerdict('services', 'sim', row),
  );

  test.concurrent.each([vanishing, onePort, ...moving])('in Docker, %s with %s', (...row) =>
    expectVerdict('services', 'docker', row),
  );
});

async function expectVerdict(definition: string, environment: string, [bug, nemesis, verdict]: Row): Promise<void> {
  using store = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-news-'));
  const isCompose = definition === 'services';
  const options = [
    ['--system', join(import.meta.dirname, 'testing/news', `${definition}.yaml`)],
    ['--environment', environment, '--store', store.path, '--seed', '1', '--rate', '5'],
    ['--nemesis', nemesis, '--nemesis-interval', '5', '--time-limit', String(5 * nemesis.split(',').length)],
    isCompose ? [] : ['--set', `bug=${bug}`],
  ];
  const env = isCompose ? { NEWS_BUG: bug, BASE: await baseImage(await engineOrThrow()) } : {};
  const { stdout, stderr } = await execa(process.execPath, [bin, 'run', ...options.flat()], {
    env,
    reject: false,
    timeout: 280_000,
  });
  expect(stdout, stderr).toMatch(verdict);
}
