import { expectContradiction } from '../../harness/judge/testing/expect-contradiction.ts';
import { longTest as test } from './testing/acceptance-test.ts';

test.each(['a retry gets a new number', 'nothing is sent twice', 'links are cut in one direction only'] as const)(
  'real nodes contradict a broken harness: %s',
  (name) => expectContradiction(name),
);
