import { errorLine } from '#foundation';
import { limit } from '#harness/judge';
import type { Trial } from './certificate.ts';
import type { Tested, TestsRequest } from './tests-request.ts';

/**
 * Performs the tests, and gives `store` the results so far before each failure is announced. If an error ends the tests, those results are
 * returned with a doubt. @throws the error if no test has ended before it
 */
export async function recordedTests(
  perform: (request: TestsRequest) => Promise<Tested>,
  request: Omit<TestsRequest, 'record'>,
  store: (soFar: Tested) => void,
): Promise<Tested> {
  const recorded: Trial[] = [];
  const record = (trial: Trial): void => {
    const place = trial.verdict === 'invalid' ? recorded.findIndex((one) => isSameRun(one, trial)) : -1;
    recorded[place < 0 ? recorded.length : place] = trial;
    if (trial.verdict === 'invalid') store(cutShort(recorded, 'the certification did not reach its end'));
  };
  try {
    const tested = await perform({ ...request, record });
    const lost = recorded.filter(
      (one) => one.verdict === 'invalid' && !tested.trials.some((other) => isSameRun(one, other)),
    );
    return { ...tested, trials: [...tested.trials, ...lost] };
  } catch (error) {
    if (request.signal.aborted) return cutShort(recorded, 'the certification was interrupted');
    if (recorded.length === 0) throw error;
    request.say(errorLine(error));
    return cutShort(recorded, `the tests ended early: ${errorLine(error).replace(/\.$/, '')}`);
  }
}

function isSameRun(one: Trial, other: Trial): boolean {
  return (one.directory ?? one.sentence) === (other.directory ?? other.sentence);
}

function cutShort(trials: readonly Trial[], doubt: string): Tested {
  return {
    proofs: { wanted: [limit('all other tests, the measurements and the controls', doubt)], shown: [] },
    doubt,
    trials: [...trials],
    controls: [],
    paths: [],
    nodes: 'These tests had ended when the certification stopped.',
  };
}
