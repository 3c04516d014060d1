import fc from 'fast-check';
import { expect, test } from 'vitest';
import { commandWords } from './command-words.ts';
import { UsageError } from './operating-error.ts';
import { shellQuoted } from './shell-quoted.ts';

test('quotes and backslashes group words, and nothing is expanded', () => {
  const words = commandWords(String.raw` run  --set 'a=b c' x="\d \"" one\ word '' $HOME *.yaml hold@n1>n2 #1`);
  expect(words).toEqual(['run', '--set', 'a=b c', 'x=\\d "', 'one word', '', '$HOME', '*.yaml', 'hold@n1>n2', '#1']);
});

test.each(['hunt --set "a=b', "hunt --set name=it's", 'hunt \\'])('%s is refused', (command) => {
  expect(() => commandWords(command)).toThrow(UsageError);
});

test('a command that we have quoted reads back as the same words', () => {
  const unit = fc.constantFrom(...'\'"\\$ \n\t\r\u001b\u202e\u00a0aucx01#*ä'.split(''), '😀');
  const property = fc.property(fc.array(fc.string({ unit })), (words) => {
    expect(commandWords(words.map(shellQuoted).join(' '))).toEqual(words);
  });
  fc.assert(property, { numRuns: 2000 });
});
