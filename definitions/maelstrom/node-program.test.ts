import { execFileSync } from 'node:child_process';
import { realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { nodeCommand, programToStart } from './node-program.ts';

const folder = suiteFolder('ballotproof-node-program-');

function program(name: string, text: string): string {
  writeFileSync(join(folder, name), text, { mode: 0o755 });
  return join(folder, name);
}

test('a node gets its arguments as text, and two processors for Go unless the user has chosen', () => {
  const command = nodeCommand(program('my node', '#!/bin/sh\necho "$GOMAXPROCS $1"\n'), ['$(id) #'], folder);
  const printed = (env: NodeJS.ProcessEnv): string =>
    execFileSync('/bin/sh', ['-c', command], { env, encoding: 'utf8' });
  expect([printed({}), printed({ GOMAXPROCS: '8' })]).toEqual(['2 $(id) #\n', '8 $(id) #\n']);
});

test.each([
  ['windows.py', '#!/usr/bin/env python3\r\n', 'LF instead of CRLF'],
  ['bare.py', 'import sys\n', 'has to name its interpreter'],
  ['absent.rb', '#! /nowhere/ruby -w\n', 'its interpreter /nowhere/ruby does not exist'],
  ['searched.clj', '#!/usr/bin/env -S no-such-lisp -x\n', 'its interpreter no-such-lisp is not on the PATH'],
  ['foreign', '\x7fELF\0/nowhere/ld-musl-x86_64.so.1\0', 'its loader /nowhere/ld-musl-x86_64.so.1 does not exist'],
])('%s is refused before it starts', (name, text, words) => {
  expect(() => programToStart(program(name, text))).toThrow(words);
});

test('a link starts the file that it leads to', () => {
  const real = program('real', '#!/usr/bin/env sh\n');
  symlinkSync('real', join(folder, 'link'));
  expect(programToStart(join(folder, 'link'))).toBe(realpathSync(real));
});
