import { expect, test } from 'vitest';
import { checkHistory } from './check-history.ts';
import { type Done, inSequence } from './testing/in-sequence.ts';

const historyOf = (json: string): readonly object[] => inSequence(...(JSON.parse(json) as Done[]));

test.each([
  ['long-fork or --model rw-register', '[["write", [["w", "a", 5]]], ["read", [["r", "a", null]]]]'],
  [
    'invalid as long-fork',
    '[["read", [["r", "a", 0], ["r", "b", 0]]], ["write", [["w", "a", 5]]], ["read", [["r", "a", 5], ["r", "b", 0]]]]',
  ],
  ['jepsen-counter for sums', '[["add", 5]]'],
  ['look like transactions', '[["write", ["w", "a", 5]], ["read", ["r", "a", 5]]]'],
  ['look like transactions', '[["write", [["put", "a", 5]]], ["read", [["get", "a", 5]]]]'],
  ['look like transactions', '[["write", [["w", "a", 5]]], ["read", null], ["read", [["r", "a", 5]]]]'],
  ['comments or --model set-full', '[["write", 5], ["read", null, []]]'],
  [
    'register or --model multi-register',
    '[["write", {"a": 1}], ["write", {"b": 2}], ["read", null, {"a": 1, "b": 2}]]',
  ],
])('the user chooses between models that disagree: %s', (words, json) => {
  expect(() => checkHistory(historyOf(json))).toThrow(words);
});

test.each([
  ['valid', 'long-fork', '[["write", [["w", "a", 5]]], ["read", [["r", "a", 5]]]]'],
  [
    'invalid',
    'rw-register',
    '[["write", [["w", "a", 5], ["w", "b", 5]]], ["read", [["r", "a", null], ["r", "b", 5]]]]',
  ],
  ['valid', 'list-append', '[["init", [["append", "a", 5]]], ["read", [["r", "a", [5]]]]]'],
  ['valid', 'multi-register', '[["write", [["write", "a", 5]]], ["read", [["read", "a", 5]]]]'],
  ['valid', 'echo', '[["echo", "hi", {"type": "echo_ok", "echo": "hi"}], ["echo", "ho"]]'],
  ['invalid', 'echo', '[["echo", "hi", {"type": "echo_ok", "echo": "ho"}]]'],
  ['invalid', 'echo', '[["echo", "hi", {"type": "echo_ok"}]]'],
  ['invalid', 'echo', '[["echo", "hi", null]]'],
  ['valid', 'echo', '[["echo", {"type": "echo", "echo": "hi"}, {"type": "echo_ok", "echo": "hi"}]]'],
  ['unknown', 'echo', '[["echo", null]]'],
  ['unknown', 'echo', '[["echo", "hi", "hi", {"type": "info"}]]'],
])('a history is %s as the inferred %s: %s', (kind, model, json) => {
  expect(checkHistory(historyOf(json), { explain: true })).toMatchObject({ kind, model });
});
