import { expect, test } from 'vitest';
import type { Value } from '../protocol/value.ts';
import { QuorumRequests } from './quorum-requests.ts';

const majorities = '{"system":"cardinality","nodes":3,"phase1":2,"classic":2}';
const singleton = '{"system":"cardinality","nodes":3,"phase1":3,"classic":1}';
const unsafe = '{"system":"cardinality","nodes":3,"phase1":1,"classic":2}';

function requests(options: Readonly<{ allowsUnsafe?: boolean; deadlineMs?: number }> = {}): {
  asked: Value[];
  requests: QuorumRequests;
} {
  const asked: Value[] = [];
  const command = (value: Value): void => void asked.push(value);
  return { asked, requests: new QuorumRequests({ command, currentNumber: () => 4, allowsUnsafe: false, ...options }) };
}

test('a request asks for the next number, and ends with the outcome of its own command', async () => {
  const { asked, requests: open } = requests();
  const one = open.change(majorities);
  const other = open.change(singleton);
  expect(asked.map((value) => JSON.parse(value))).toMatchObject([{ number: 5 }, { number: 5 }]);
  const [first, second] = asked;
  if (first === undefined || second === undefined) return expect.fail('two commands');
  open.answer(second, { kind: 'rejected', reason: 'too late', value: 5 });
  open.answer(first, { kind: 'ok', value: 5 });
  expect(await one).toEqual({ kind: 'changed', number: 5 });
  expect(await other).toEqual({ kind: 'refused', reason: 'too late' });
});

test('identical requests become different commands', () => {
  const { asked, requests: open } = requests();
  void open.change(majorities);
  void open.change(majorities);
  expect(new Set(asked).size).toBe(2);
});

test('without an outcome the result is unknown', async () => {
  const result = await requests({ deadlineMs: 5 }).requests.change(majorities);
  expect(result).toEqual({ kind: 'unknown', reason: 'the quorum change was not decided within 5 ms' });
});

test('unsafe quorums are refused without a command, unless they are allowed', async () => {
  const careful = requests();
  expect(await careful.requests.change(unsafe)).toEqual({
    kind: 'refused',
    reason:
      'the quorums N=3 L=1 R=2 are unsafe: L + R > N: 1 + 2 = 3 is not > 3. Nearest safe: N=3 L=1 R=3 or N=3 L=2 R=2.',
  });
  expect(careful.asked).toEqual([]);
  const careless = requests({ allowsUnsafe: true, deadlineMs: 5 });
  await careless.requests.change(unsafe);
  expect(careless.asked).toHaveLength(1);
});

test.each(['', '{', '[]', '{"system":"majority"}', '['.repeat(50_000)])(
  'an invalid quorum file is refused: %.20s',
  async (file) => {
    expect(await requests().requests.change(file)).toMatchObject({ kind: 'refused' });
  },
);
