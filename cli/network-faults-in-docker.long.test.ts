import { availableParallelism, loadavg } from 'node:os';
import { beforeAll, describe, test } from 'vitest';
import { waitUntil } from '#foundation';
import { hostLoadUsual } from '../harness/judge/stuck-cluster.ts';
import { expectVerdict, moving, onePort, type Row, vanishing } from './testing/news-verdicts.ts';

// An outage on a busy machine is no proof. Five runs at once are enough to overload two cores, so at most two run together.

const calmingMs = 120_000;

// The load is an average over a minute, so it still counts the tests that came before.
const isCalm = (): boolean => (loadavg()[0] ?? 0) < (hostLoadUsual - 1) * availableParallelism();

beforeAll(async () => {
  await waitUntil(isCalm, { timeoutMs: calmingMs, everyMs: 1000 });
}, 2 * calmingMs);

function testServices(rows: readonly Row[]): void {
  test.concurrent.each(rows)('a Compose file, %s with %s', { tags: ['docker', 'compose'] }, (...row) =>
    expectVerdict('services', 'docker', row),
  );
}

describe('a peer that vanishes', () => {
  test.concurrent.each([vanishing])('programs, %s with %s', { tags: ['docker', 'python3'] }, (...row) =>
    expectVerdict('programs', 'docker', row),
  );
  testServices([vanishing]);
});

describe('a peer that moves', () => {
  testServices(moving);
});

describe('a port that is cut', () => {
  testServices([onePort]);
});
