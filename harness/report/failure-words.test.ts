import { expect, test } from 'vitest';
import { briefFailure, failureWords } from './failure-words.ts';
import { withExitWords } from './testing/from-sentences.ts';

const stored = (sentence: string) => withExitWords({ sentence });
const crash =
  'n1 ended by itself (SIGABRT in app::storage::Log::replay (log.cc:57) < app::storage::Log::open) within 1 s after a restart: short record';

test('the place of a crash stands apart from its sentence', () => {
  expect(failureWords(stored(crash))).toEqual({
    what: 'n1 crashed with SIGABRT within 1 s after a restart: short record',
    code: 'Log::replay (log.cc:57) < Log::open',
  });
  expect(failureWords(stored('db cannot start after a kill (status 1 in load (kv.py:9)): bad file'))).toEqual({
    what: 'db cannot start after a kill (status 1): bad file',
    code: 'load (kv.py:9)',
  });
});

test.each(['n1 ended by itself (status 3): an error in (the) log', 'Stale read: r1 (in n2) has 3.'])(
  'a sentence without frames stays as it is: %s',
  (sentence) => expect(failureWords(stored(sentence))).toEqual({ what: sentence, code: null }),
);

test('a line that is too short for both keeps the message, and not the function', () => {
  expect(briefFailure(stored(crash))).toMatch(/short record, in Log::replay \(log\.cc:57\)$/);
  expect(briefFailure(stored(crash), 70)).toMatch(/short record$/);
});

test('a race keeps both of its sides in the sentence', () => {
  const race =
    'n1 ended by itself (data race on hits: read in get (kv.c:6) < serve, and write in put (kv.c:8) < serve).';
  expect(failureWords(stored(race))).toEqual({ what: race, code: null });
});
