import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { StoreFull, UsageError } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { limit } from '#harness/judge';
import { usualCircumstances } from '#quorums/report';
import { namedSystem } from '../../cli/named-system.ts';
import { expectOneScreen } from '../../cli/testing/screen-limits.ts';
import type { Trial } from './certificate.ts';
import { certifiedText } from './certified-text.ts';
import { type CertifyRequest, certify } from './certify.ts';
import { sizes } from './testing/sizes.ts';
import type { TestsRequest } from './tests-request.ts';

const root = suiteFolder('certify-');

const passed: Trial = { what: 'kills', command: 'run', verdict: 'valid', sentence: 'all held' };
const failed: Trial = { ...passed, verdict: 'invalid', sentence: 'Lost write', directory: 'run-1' };
const [red, green] = [
  'DO NOT: a test failed (kills): Lost write',
  'NO OBJECTION FOUND: the built-in nodes behaved like these quorums, and the tests found nothing wrong',
];

/** The answer of a certification whose tests do `act`, and then return only a pass. */
async function answered(
  store: string,
  act: (request: TestsRequest) => void = () => {},
  file = '3/2/2',
  byLearners?: Readonly<{ isChangePerformed: boolean; show: (text: string) => void }>,
): Promise<string> {
  const nothing = { controls: [], paths: [], nodes: '' };
  const options = { store: join(root, store), environment: 'sim', seed: '1', ...(byLearners && { system: 'etcd' }) };
  const request: CertifyRequest = {
    candidate: sizes(file),
    file,
    circumstances: { ...usualCircumstances, ...(byLearners && { today: sizes('3/2/2'), model: { catchesUp: true } }) },
    options,
    subject: { ...(await namedSystem().subject({})), ...(byLearners && { changeMethod: 'learners' }) },
    signal: new AbortController().signal,
    say: () => {},
    print: (certified) => byLearners?.show(certifiedText(certified)),
  };
  const { answer } = await certify(request, async (_target, tests) => {
    act(tests);
    const untested = byLearners?.isChangePerformed === false ? 'the change itself' : 'real nodes';
    return {
      ...nothing,
      ...(byLearners && { isChangePerformed: byLearners.isChangePerformed, performedChange: 'How.' }),
      trials: [passed],
      proofs: { wanted: [limit(untested, 'why')], shown: [] },
    };
  });
  return `${answer.words}: ${answer.reason.replace(/\. Message schedules have .*/, '')}`;
}

const throwsAfter = (trials: readonly Trial[], error: Error) => (request: TestsRequest) => {
  trials.forEach(request.record);
  throw error;
};

test.each([new StoreFull('no room.'), new TypeError('no room')])(
  'after %s, the tests so far give the answer',
  async (error) => {
    expect(await answered('error', throwsAfter([passed, failed], error))).toBe(red);
    expect(await answered('error', throwsAfter([passed], error))).toBe(
      'NOT ENOUGH EVIDENCE: the tests ended early: no room',
    );
  },
);

test('an error before any test is thrown', async () => {
  await expect(answered('refused', throwsAfter([], new UsageError('no image')))).rejects.toThrow('no image');
});

test('a recorded failure is in the answer, or once in that of the same certification after a kill', async () => {
  const failAndCopy = ({ record, store }: TestsRequest): void => {
    record(failed);
    cpSync(store, join(root, 'killed'), { recursive: true }); // as a kill would leave it
  };
  expect(await answered('whole', failAndCopy)).toBe(red);
  expect(await answered('whole')).toBe(green);
  expect(await answered('killed', undefined, '5/3/3')).toBe(green);
  expect(await answered('killed')).toBe(red);
  expect(await answered('killed')).toBe(green);
});

test.each([
  [true, 'performed under faults'],
  [false, 'not performed'],
])(
  'a procedure is tested although the quorums need not meet, and the answer says if it was performed: %s',
  async (isChangePerformed, words) => {
    let screen = '';
    const show = (text: string): void => void (screen = text);
    const asksForChange = ({ settings }: TestsRequest): void => expect(settings.length).toBeGreaterThan(1);
    expect(await answered('learners', asksForChange, '5/3/3', { isChangePerformed, show })).toBe(
      `NO OBJECTION FOUND: in these steps, which we have ${words}. The built-in nodes behaved like these quorums, and the tests found nothing wrong`,
    );
    expectOneScreen(screen);
    expect(screen).toMatch(isChangePerformed ? /^Runbook: +The page has the commands/m : /^\d\. Promote n/m);
    expect(screen).toContain(`Not tested: ${isChangePerformed ? 'real nodes' : 'the change itself'} (why).`);
  },
);
