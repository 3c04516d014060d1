import { expect, test } from 'vitest';
import { javaProperties } from './java-properties.ts';

test.each(['\n', '\r\n', '\r'])('with the line end %j, a property has the line in which it begins', (end) => {
  const lines = ['# a comment \\', 'a=1\\', '  2', '', '  lo\\', ' ng \\', ' = 3 ', 'b:4', 'b 5'];
  expect([...javaProperties(lines.join(end)).values()]).toEqual([
    { key: 'a', value: '12', line: 2 },
    { key: 'long', value: '3 ', line: 5 },
    { key: 'b', value: '5', line: 9 },
  ]);
});
