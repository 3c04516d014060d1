import { test } from 'vitest';
import { expectVerdict, moving, onePort, vanishing } from './testing/news-verdicts.ts';

// An outage on a busy machine is no proof, so these runs need a quiet one.

test.concurrent.each([vanishing])('programs, %s with %s', { tags: ['docker', 'python3'] }, (...row) =>
  expectVerdict('programs', 'docker', row),
);

test.concurrent.each([vanishing, onePort, ...moving])(
  'a Compose file, %s with %s',
  { tags: ['docker', 'compose'] },
  (...row) => expectVerdict('services', 'docker', row),
);
