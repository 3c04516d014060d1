import { expect, test } from 'vitest';
import { DefiniteFailure } from '#definitions';
import { StreamRegisters } from './stream-registers.ts';

type Refusal = 'stored' | 'overtaken' | 'unexplained';

/** A subject with the value 1, whose server refuses the first message. */
function refusingOnce(refusal: Refusal): Readonly<{ registers: StreamRegisters; texts: readonly string[] }> {
  const texts = ['[1]'];
  let hasRefused = false;
  const answer = (subject: string, text: string): object => {
    if (subject.startsWith('$JS')) {
      const { seq = texts.length } = JSON.parse(text);
      const found = texts[seq - 1];
      return found === undefined ? { error: { err_code: 10_037 } } : { message: { seq, data: btoa(found) } };
    }
    if (hasRefused) return { seq: texts.push(text) };
    hasRefused = true;
    if (refusal !== 'unexplained') texts.push(refusal === 'stored' ? text : '[3]');
    return { error: { err_code: 10_071 } };
  };
  const registers = new StreamRegisters({ ask: async (subject, text) => JSON.stringify(answer(subject, text)) });
  return { registers, texts };
}

test.each<[Refusal, string, unknown, unknown, readonly number[]]>([
  ['stored', 'cas', [1, 2], 2, [1, 2]],
  ['overtaken', 'cas', [1, 2], 'DefiniteFailure', [1, 3]],
  ['overtaken', 'write', 2, 2, [1, 3, 2]],
  ['overtaken', 'read', null, 3, [1, 3, 3]],
  ['unexplained', 'write', 2, 'Error', [1]],
])('a refused message that was %s: %s', async (refusal, f, value, outcome, stored) => {
  const { registers, texts } = refusingOnce(refusal);
  expect(await registers.perform(f, value, 'r0').catch(({ name }: Error) => name)).toBe(outcome);
  expect(texts.map((text) => JSON.parse(text)[0])).toEqual(stored);
});

type InFlight = 'a copy' | 'another value' | 'a lost message' | 'a stuck message' | 'a copy, and the stream is gone';

/** A subject with the value 1, whose server is busy with `inFlight` when the first two messages arrive. */
function busyWith(inFlight: InFlight): Readonly<{ registers: StreamRegisters; texts: readonly string[] }> {
  const texts = ['[1]'];
  let sent = 0;
  const answer = (subject: string, text: string, [header = '']: readonly string[] = []): object => {
    if (sent > 0 && inFlight === 'a copy, and the stream is gone') throw new DefiniteFailure('no responders');
    if (subject.startsWith('$JS')) {
      const { seq = texts.length } = JSON.parse(text);
      return { message: { seq, data: btoa(texts[seq - 1] ?? '') } };
    }
    sent += 1;
    if (sent === 2 && inFlight === 'a copy') texts.push(text);
    if (sent === 2 && inFlight === 'another value') texts.push('[3]');
    if (sent <= 2 || inFlight === 'a stuck message') return { error: { err_code: 10_164 } };
    return header.endsWith(`: ${texts.length}`) ? { seq: texts.push(text) } : { error: { err_code: 10_071 } };
  };
  return { registers: new StreamRegisters({ ask: async (...message) => JSON.stringify(answer(...message)) }), texts };
}

test.each<[InFlight, unknown, readonly number[]]>([
  ['a copy', 2, [1, 2]],
  ['another value', 'DefiniteFailure', [1, 3]],
  ['a lost message', 2, [1, 2]],
  ['a stuck message', 'Error', [1]],
  ['a copy, and the stream is gone', 'Error', [1]],
])('a cas on a subject that is busy with %s', async (inFlight, outcome, stored) => {
  const { registers, texts } = busyWith(inFlight);
  expect(await registers.perform('cas', [1, 2], 'r0').catch(({ name }: Error) => name)).toBe(outcome);
  expect(texts.map((text) => JSON.parse(text)[0])).toEqual(stored);
});
