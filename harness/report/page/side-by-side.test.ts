import { expect, test } from 'vitest';
import type { TwinRow } from '../messages/twins.ts';
import { twinsSection } from './side-by-side.ts';

const sent = (atMs: number, text: string, lane = 'client 1'): TwinRow => ({
  atMs,
  kind: 'message',
  lane,
  to: 'n1',
  text,
});

/** For each run, the last cells of the rows that the page shows when it opens. */
function opened(failing: readonly TwinRow[], passing: readonly TwinRow[]): readonly (readonly string[])[] {
  const { text } = twinsSection({ version: 1, difference: '', partedMs: 0, shared: [], failing, passing });
  return Array.from(text.matchAll(/<tbody>(.*?)<\/tbody>/gs), ([, rows = '']) =>
    Array.from(
      rows.matchAll(/<tr class="(?![^"]*(?:folded|left-out)).*?>([^<>]*)<\/td><\/tr>/gs),
      ([, cell = '']) => cell,
    ),
  );
}

test('two runs open at the rows in which they differ, however many rows have only moved', () => {
  const same = (shiftMs: number, lane: string): readonly TwinRow[] =>
    Array.from({ length: 70 }, (_, at) => sent(at + shiftMs, `SADD orders ${at}`, lane));
  const failing = [...same(0, 'client 1'), { ...sent(90, 'GET lost'), skipped: 5 }, sent(91, 'PING')];
  expect(opened(failing, [...same(0.5, 'client 2'), sent(90, 'GET kept'), sent(92, 'PING')])).toEqual([
    ['… 75 rows', 'GET lost', '… 1 row'],
    ['… 70 rows', 'GET kept', '… 1 row'],
  ]);
});

test('among many differences, the trigger, each own kind of log line and the violation are open', () => {
  const many = Array.from({ length: 50 }, (_, at) => sent(at, `GET ${at}`));
  const log = (text: string): TwinRow => ({ atMs: 60, kind: 'log', lane: 'n1', text, isOwn: true });
  const trigger: TwinRow = { atMs: 55, kind: 'fault', lane: null, text: 'kill n2' };
  const failing = [
    ...many,
    trigger,
    log('drops entry 1'),
    log('drops entry 2'),
    { ...sent(70, 'GET r'), isBlamed: true as const },
  ];
  expect(opened(failing, [])[0]?.slice(6)).toEqual(['… 44 rows', 'kill n2', 'drops entry 1', '… 1 row', 'GET r']);
});
