import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { logTail } from './log-file.ts';

const goStack =
  'goroutine 7 [running]:\nmain.(*Log).Append(0xc000010000, {0x1, 0x2})\n\t/src/log.go:42 +0x1d\ncreated by main.main in goroutine 1\n\t/src/main.go:9 +0x2\n\n';

test.each([
  [
    'Go',
    `serving\npanic: index out of range\n[signal SIGSEGV: code=0x1]\n\n${goStack.repeat(500)}exit status 2\n`,
    'panic: index out of range',
  ],
  [
    'Java',
    'Exception in thread "main" java.io.IOException: torn\n\tat a.B.c(B.java:1)\n\tat a.B.main(B.java:2)\n',
    'Exception in thread "main" java.io.IOException: torn',
  ],
  ['Node', 'Error: torn\n    at read (file:///a.mjs:1:1) {\n  code: 5\n}\n\nNode.js v24.0.0\n', 'Error: torn'],
  ['Python', 'Traceback (most recent call last):\n  File "a.py", line 1\n    read()\nKeyError: 5\n', 'KeyError: 5'],
  ['an indented log', '==> Starting\n    opening the store\n    the journal is torn\n', 'the journal is torn'],
  ['entries below an error', 'error: no tty\n  12:00:01 serving\n  12:00:02 torn\n', '12:00:02 torn'],
  [
    'a trace in an indented log',
    'Up\n  serving\n  Error: torn\n      at a (a.js:1:1)\n      at b (a.js:2:1)\n',
    'Error: torn',
  ],
  ['the details of an error', 'error: bad keys\n  port\n  host\n', 'error: bad keys'],
  ['a long shutdown', `serving\nERROR torn\n${'[info] closing\n'.repeat(9)}`, 'ERROR torn'],
  ['a plain log', 'one\nclose(3)\n', 'close(3)'],
])('the tail of a log ends with the error: %s', async (_runtime, log, expected) => {
  expect(await tailOf(log, 1)).toBe(expected);
});

test('a few lines after the trace of a Java exception do not hide its cause', async () => {
  const trace = `java.lang.RuntimeException: no start\n${'\tat a.B.c(B.java:1)\n'.repeat(5)}Caused by: java.io.IOException: torn\n${'\tat a.B.d(B.java:2)\n'.repeat(5)}\t... 4 more\n`;
  expect(await tailOf(`${trace}ERROR Exiting\n`, 5)).toBe('Caused by: java.io.IOException: torn\nERROR Exiting');
  expect(await tailOf(`${trace}${'serving\n'.repeat(3)}ERROR Exiting\n`, 5)).not.toContain('torn');
});

function tailOf(log: string, linesMax: number): Promise<string> {
  const folder = testFolder('ballotproof-log-');
  writeFileSync(join(folder, 'node.log'), log);
  return logTail(join(folder, 'node.log'), linesMax);
}
