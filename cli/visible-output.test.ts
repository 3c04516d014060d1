import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { withVisibleText } from './visible-output.ts';

test('terminal control characters are escaped until the output is disposed', () => {
  const output = new PassThrough({ encoding: 'utf8' });
  {
    using _ = withVisibleText(output);
    output.write('INVALID: read "\u202e1\u009b"\n');
    output.write(Buffer.from('bytes\n'));
  }
  expect(output.read()).toBe('INVALID: read "\\u202e1\\u009b"\nbytes\n');
  output.write('\u001b');
  expect(output.read()).toBe('\u001b');
});
