import { expect, test } from 'vitest';
import { ReportLines } from './report-lines.ts';

test('thousands of repeats do not hide a report with another stack', () => {
  const lines = new ReportLines();
  for (let at = 0; at < 10_000; at += 2) {
    lines.begin(at, `WARNING: ThreadSanitizer: data race (pid=${at})`);
    lines.follow(at + 1, `    #0 0x${at} in ${at === 9000 ? 'get' : 'put'} kv.c:6`);
  }
  expect(lines.finish().slice(1000)).toEqual([9000]);
});
