import { expect, test } from 'vitest';
import { unindentedLog } from './unindented-log.ts';

test.each([
  [['cannot open the log: wrong checksum', '  file: wal.1', '  hint: repair it']],
  [["thread 'main' panicked at log.rs:2:5:", 'the index is too high: State {', '    term: 3,', '}']],
  [['Check did not hold: a == b', '*** stack ***', '    @     0x55d1  Load()', '    @     0x55d2  _start']],
])('the details of an error stay indented: %j', (lines) => {
  expect(unindentedLog(lines)).toEqual(lines);
});

test('entries lose their margin, also below a line that complains', () => {
  expect(unindentedLog(['cannot read the settings', '    [ERROR] no disk'])).toEqual([
    'cannot read the settings',
    '[ERROR] no disk',
  ]);
});
