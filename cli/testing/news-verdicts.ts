/** The same faults have to give the same verdicts in the simulator and on the real kernel. news/news.py describes the bugs. */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { baseImage } from '#harness/cluster/testing';

export type Row = readonly [bug: string, nemesis: string, verdict: RegExp];

const bin = join(import.meta.dirname, '../../bin/ballotproof.mjs');
export const valid: RegExp = /^VALID/;
export const stuck: RegExp = /^INVALID: Liveness violation: no ask succeeded/;
export const onePort: Row = ['hasty', 'partition@api<>hub:7001', /^INVALID: api raised an alarm/];
export const vanishing: Row = ['deaf', 'kill:vanish@hub', stuck];
export const moving: readonly Row[] = [
  ['cached', 'kill:move@hub', stuck],
  ['none', 'kill:move@hub,kill:move@api:all,kill:move@hub:all,kill:vanish@hub,partition@hub:7001>api', valid],
];

export async function expectVerdict(
  definition: string,
  environment: string,
  [bug, nemesis, verdict]: Row,
): Promise<void> {
  using store = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-news-'));
  const isCompose = definition === 'services';
  const options = [
    ['--system', join(import.meta.dirname, 'news', `${definition}.yaml`)],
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
