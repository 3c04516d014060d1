import { expect, onTestFinished, test, vi } from 'vitest';
import { LiveLine } from './live-line.ts';

/** A terminal with two streams. `rows` is what it shows after all writes so far. */
function liveTerminal() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let written = '';
  const stream = () => ({
    isTTY: true,
    write: (text: string | Uint8Array): boolean => {
      written += String(text);
      return true;
    },
  });
  const [terminal, other] = [stream(), stream()];
  let updates = 0;
  const live = new LiveLine(() => `update ${++updates}`, { terminal, other });
  const rows = (): readonly string[] =>
    written
      .replaceAll(/\p{Cc}\[\?7[lh]/gu, '')
      .split('\n')
      .map((row) => row.split('\r\u001b[K').at(-1) ?? '');
  return { live, terminal, other, rows };
}

test('the line replaces itself, stays below other output, and is gone at the end', () => {
  const { live, terminal, other, rows } = liveTerminal();
  vi.advanceTimersByTime(500);
  expect(rows()).toEqual(['update 2']);
  terminal.write('an event\n');
  vi.advanceTimersByTime(250);
  other.write('a response\n');
  vi.advanceTimersByTime(250);
  expect(rows()).toEqual(['an event', 'a response', 'update 4']);
  live[Symbol.dispose]();
  vi.advanceTimersByTime(250);
  expect(rows()).toEqual(['an event', 'a response', '']);
});

test('the line does not overwrite a question', () => {
  const { live, terminal, rows } = liveTerminal();
  terminal.write('Go on? [y/n] ');
  vi.advanceTimersByTime(500);
  live[Symbol.dispose]();
  expect(rows()).toEqual(['Go on? [y/n] ']);
});
