import { describe, test } from 'vitest';
import { beginOnCalmMachine } from './testing/calm-machine.ts';
import { expectVerdict, moving, onePort, type Row, vanishing } from './testing/news-verdicts.ts';

// Five runs at once are enough to overload two cores, so at most two run together.
beginOnCalmMachine();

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
